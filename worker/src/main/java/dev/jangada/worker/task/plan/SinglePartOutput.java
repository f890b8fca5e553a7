package dev.jangada.worker.task.plan;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import java.io.Closeable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An output area that concatenates the parts of consecutive tasks into a single part. {@link SingleTaskJob} uses it.
 * Owned by one thread.
 */
final class SinglePartOutput implements OutputArea, Closeable {
    private final OutputArea area;
    private final String name;
    private final int attempt;
    private @Nullable PartWriter writer;
    private @Nullable PartFiles files;
    private long records;

    /** Creates an area that writes one part with the given name and attempt number. */
    SinglePartOutput(OutputArea area, String name, int attempt) {
        this.area = area;
        this.name = name;
        this.attempt = attempt;
    }

    @Override
    public PartWriter createPart(String partName, int number) throws StorageException {
        PartWriter joined = writer == null ? area.createPart(name, attempt) : writer;
        writer = joined;
        return new PartWriter() {
            private long size;

            @Override
            public void write(byte[] bytes, int offset, int length) throws StorageException {
                joined.write(bytes, offset, length);
                size += length;
            }

            @Override
            public PartSummary commit(long written) {
                records += written;
                return new PartSummary(partName, number, written, size, 0);
            }

            @Override
            public void close() {
                // The next task continues the same part.
            }
        };
    }

    @Override
    public PartFiles createFiles(String partName, int number) throws StorageException {
        PartFiles joined = files == null ? area.createFiles(name, attempt) : files;
        files = joined;
        return new PartFiles() {
            private long written;
            private long size;

            @Override
            public void append(String output, String extension, long more, byte[] bytes, int length)
                    throws StorageException {
                joined.append(output, extension, more, bytes, length);
                written += more;
                size += length;
            }

            @Override
            public PartSummary commit() {
                return new PartSummary(partName, number, written, size, 0);
            }

            @Override
            public void close() {
                // The next task continues the same files.
            }
        };
    }

    @Override
    public Optional<byte[]> readWriteOnce(String note) throws StorageException {
        return area.readWriteOnce(note);
    }

    @Override
    public byte[] createWriteOnce(String note, byte[] content) throws StorageException {
        return area.createWriteOnce(note, content);
    }

    /** Makes the part durable. Returns empty if no task wrote a part. */
    Optional<PartSummary> commit() throws StorageException {
        if (files != null) {
            return Optional.of(files.commit());
        }
        return writer == null ? Optional.empty() : Optional.of(writer.commit(records));
    }

    @Override
    public void prepare(boolean overwrite) {
        throw new UnsupportedOperationException("prepared by the planner");
    }

    @Override
    public void publish(Manifest manifest) {
        throw new UnsupportedOperationException("published by another task");
    }

    @Override
    public StoredFiles storedFiles() throws StorageException {
        return area.storedFiles();
    }

    @Override
    public boolean abort() {
        throw new UnsupportedOperationException("aborted by another task");
    }

    @Override
    public void close() throws StorageException {
        if (writer != null) {
            writer.close();
        }
        if (files != null) {
            files.close();
        }
    }
}
