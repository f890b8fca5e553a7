package dev.jangada.worker.task.report;

import dev.jangada.api.internal.text.SecretMask;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.local.LogDirectory;
import dev.jangada.worker.local.UntrustedFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * The log of one attempt. The file is created on the first write and rotated once it is full, so the latest output is
 * always kept. Secrets are masked. Writes are otherwise unbuffered, so the log survives a JVM crash. Thread-safe.
 */
public final class AttemptLog extends OutputStream {

    /** The size limit of the current file and of the rotated one. */
    static final int MAX_BYTES = 1 << 20;

    private static final int TAIL_BYTES = 4 * Outcomes.LOG_TAIL_LENGTH;

    private final Path file;
    private final SecretMask.Filter masked;
    private @Nullable OutputStream out;
    private int written;
    private boolean failed;

    /** Creates a log that writes to the given file. */
    public AttemptLog(Path file, SecretMask mask) {
        this.file = file;
        this.masked = mask.filter(new OutputStream() {
            @Override
            public void write(int b) {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                append(bytes, offset, length);
            }
        });
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        try {
            masked.write(bytes, offset, length);
        } catch (IOException e) {
            failed = true;
        }
    }

    private void append(byte[] bytes, int offset, int length) {
        if (failed) {
            return;
        }
        try {
            if (written + length > MAX_BYTES && written > 0) {
                closeFile();
                Files.move(file, old(file), StandardCopyOption.REPLACE_EXISTING);
                written = 0;
            }
            int count = Math.min(length, MAX_BYTES);
            opened().write(bytes, offset + length - count, count);
            written += count;
        } catch (IOException e) {
            failed = true; // A logging failure must not fail the attempt.
        }
    }

    private OutputStream opened() throws IOException {
        OutputStream open = out;
        if (open == null) {
            Path parent = file.getParent();
            if (parent != null) {
                Files.createDirectories(parent);
            }
            UntrustedFiles.check(file);
            open = written == 0
                    ? Files.newOutputStream(
                            file,
                            StandardOpenOption.CREATE,
                            StandardOpenOption.TRUNCATE_EXISTING,
                            LinkOption.NOFOLLOW_LINKS)
                    : Files.newOutputStream(
                            file, StandardOpenOption.CREATE, StandardOpenOption.APPEND, LinkOption.NOFOLLOW_LINKS);
            out = open;
        }
        return open;
    }

    /** Returns the end of the log. */
    public synchronized String tail() {
        return written == 0 ? "" : tail(file);
    }

    /** Closes the file. It is reopened if a thread that outlives the attempt prints. */
    @Override
    public synchronized void close() throws IOException {
        masked.close();
        closeFile();
    }

    private void closeFile() throws IOException {
        if (out != null) {
            out.close();
            out = null;
        }
    }

    private static Path old(Path file) {
        return LogDirectory.olderHalf(file);
    }

    /**
     * Returns the end of a log file, which another process may have written. Returns an empty string if there is none.
     */
    public static String tail(Path file) {
        String end = end(file);
        String text = end.length() < Outcomes.LOG_TAIL_LENGTH ? end(old(file)) + end : end;
        return Outcomes.tail(text, Outcomes.LOG_TAIL_LENGTH);
    }

    private static String end(Path file) {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return "";
        }
        // The job may have replaced the log with a link to the worker's key.
        try (SeekableByteChannel in = UntrustedFiles.open(file)) {
            long length = in.size();
            int count = (int) Math.min(length, TAIL_BYTES);
            byte[] bytes = Channels.newInputStream(in.position(length - count)).readNBytes(count);
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "(the log " + file + " cannot be read: " + e.getMessage() + ")";
        }
    }
}
