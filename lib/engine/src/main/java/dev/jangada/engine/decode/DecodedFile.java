package dev.jangada.engine.decode;

import dev.jangada.engine.task.InputException;
import dev.jangada.storage.StorageException;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Reads what a file holds once it is decoded, and names the file when it is damaged. Owned by one thread. */
public final class DecodedFile implements Closeable {

    private final FileDecoder decoder;
    private final InputStream file;
    private final String displayName;
    private @Nullable InputStream content;
    private long position;

    /**
     * Reads nothing yet.
     *
     * @param file all bytes of the file
     */
    public DecodedFile(FileDecoder decoder, InputStream file, String displayName) {
        this.decoder = decoder;
        this.file = file;
        this.displayName = displayName;
    }

    /**
     * Reads the next bytes, at least one.
     *
     * @return how many, or -1 at the end
     * @throws IOException if the storage fails
     * @throws InputException if the file is damaged or cut off, or holds something else than the job reads
     */
    public int read(byte[] buffer, int offset, int length) throws IOException, InputException {
        try {
            if (content == null) {
                content = decoder.decode(file);
            }
            int read = 0;
            while (read == 0) {
                read = content.read(buffer, offset, length);
            }
            position += read;
            return read;
        } catch (StorageException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            if (Compression.wantsMemory(e)) {
                throw new InputException("file " + displayName + " is " + decoder.format()
                        + " packed with a larger window than the memory here allows (" + e.getMessage()
                        + "): pack it anew with a lower level and without --long, or give the worker more memory");
            }
            throw new InputException("file " + displayName + " is " + decoder.format()
                    + " by its first bytes, but it is damaged, cut off or followed by something else: reading failed after "
                    + position + " bytes of its content with '" + reason(e)
                    + "'; replace the file, or give the job the files that were joined");
        }
    }

    private static String reason(Exception e) {
        return e instanceof EOFException ? "unexpected end of file" : String.valueOf(e.getMessage());
    }

    @Override
    public void close() throws IOException {
        if (content != null) {
            content.close();
        }
    }
}
