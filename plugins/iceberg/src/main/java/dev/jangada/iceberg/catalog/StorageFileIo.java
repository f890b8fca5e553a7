package dev.jangada.iceberg.catalog;

import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.inmemory.InMemoryInputFile;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.PositionOutputStream;
import org.apache.iceberg.io.SeekableInputStream;
import org.jspecify.annotations.Nullable;

/** Lets Iceberg read and write its metadata in our storages. Each file is held in memory. Thread-safe. */
@SuppressWarnings("serial") // Iceberg's interface is Serializable, and nothing here serializes it.
public final class StorageFileIo implements FileIO {

    /** Converts a location to a path. Hadoop's {@code file:} is followed by a plain path, without escapes. */
    public static String path(String location) {
        return location.replaceFirst("^file:(//)?", "");
    }

    static MetadataStore files(String path) throws StorageException {
        return Storages.byPath().metadata(path);
    }

    static <T> T unchecked(Failures.Call<T> call) {
        try {
            return call.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    @Override
    public InputFile newInputFile(String location) {
        return new Input(location);
    }

    @Override
    public OutputFile newOutputFile(String location) {
        return new Output(location);
    }

    @Override
    public void deleteFile(String location) {
        unchecked(() -> {
            files(path(location)).delete(path(location));
            return location;
        });
    }

    @Override
    public Map<String, String> properties() {
        return Map.of();
    }

    private static final class Input implements InputFile {
        private final String location;

        /** Guarded by this. */
        private @Nullable InMemoryInputFile content;

        Input(String location) {
            this.location = location;
        }

        private Optional<byte[]> read() {
            return unchecked(() -> files(path(location)).read(path(location)));
        }

        private synchronized InputFile content() {
            if (content == null) {
                content = new InMemoryInputFile(
                        location,
                        read().orElseThrow(() -> new NotFoundException(
                                "its file %s is missing. If its snapshot has expired, run the job again", location)));
            }
            return content;
        }

        @Override
        public long getLength() {
            return content().getLength();
        }

        @Override
        public SeekableInputStream newStream() {
            return content().newStream();
        }

        @Override
        public String location() {
            return location;
        }

        @Override
        public boolean exists() {
            return read().isPresent();
        }
    }

    /** Iceberg gives each file that it writes a new random name. */
    private record Output(String location) implements OutputFile {
        @Override
        public PositionOutputStream create() {
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            return new PositionOutputStream() {
                private boolean isClosed;

                @Override
                public long getPos() {
                    return content.size();
                }

                @Override
                public void write(int value) {
                    content.write(value);
                }

                @Override
                public void write(byte[] bytes, int offset, int length) {
                    content.write(bytes, offset, length);
                }

                @Override
                public void close() throws StorageException {
                    if (!isClosed) {
                        files(path(location)).create(path(location), content.toByteArray());
                        isClosed = true;
                    }
                }
            };
        }

        @Override
        public PositionOutputStream createOrOverwrite() {
            return create();
        }

        @Override
        public InputFile toInputFile() {
            return new Input(location);
        }
    }
}
