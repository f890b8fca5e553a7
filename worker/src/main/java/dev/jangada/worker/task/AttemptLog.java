package dev.jangada.worker.task;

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
 * Captures the output that an attempt prints. It goes to a file that is made with the first byte; when that is full it
 * becomes the old half and a new one begins, so that the end of what was printed is always there. Written through, so
 * that it survives the JVM. Thread-safe.
 */
public final class AttemptLog extends OutputStream {

    /** The most bytes of each half. */
    static final int MAX_BYTES = 1 << 20;

    private static final int TAIL_BYTES = 4 * Outcomes.LOG_TAIL_LENGTH;

    private final Path file;
    private @Nullable OutputStream out;
    private int written;
    private boolean failed;

    /** A log that will be in a file. */
    public AttemptLog(Path file) {
        this.file = file;
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        if (failed) {
            return;
        }
        try {
            if (written + length > MAX_BYTES && written > 0) {
                close();
                Files.move(file, old(file), StandardCopyOption.REPLACE_EXISTING);
                written = 0;
            }
            int count = Math.min(length, MAX_BYTES);
            opened().write(bytes, offset + length - count, count);
            written += count;
        } catch (IOException e) {
            failed = true; // a log that cannot be written is no reason to fail the attempt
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

    /** The last characters that were printed. */
    public synchronized String tail() {
        return written == 0 ? "" : tail(file);
    }

    /** Closes the file; it is opened again when a thread that outlives the attempt prints. */
    @Override
    public synchronized void close() throws IOException {
        if (out != null) {
            out.close();
            out = null;
        }
    }

    private static Path old(Path file) {
        return LogDirectory.olderHalf(file);
    }

    /** The last characters of a log, possibly of another process; empty if there is none. */
    public static String tail(Path file) {
        String end = end(file);
        String text = end.length() < Outcomes.LOG_TAIL_LENGTH ? end(old(file)) + end : end;
        return Outcomes.tail(text, Outcomes.LOG_TAIL_LENGTH);
    }

    private static String end(Path file) {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return "";
        }
        // The worker reads this for a job that may have put a link to the worker's key here.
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
