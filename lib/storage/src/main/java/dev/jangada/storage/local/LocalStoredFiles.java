package dev.jangada.storage.local;

import dev.jangada.storage.PartNames;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.LocalPaths;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Keeps stored outputs in the staging directory. Each file is written under a temporary name, synced, and renamed.
 */
final class LocalStoredFiles implements StoredFiles {
    private final OutputLayout layout;

    LocalStoredFiles(OutputLayout layout) {
        this.layout = layout;
    }

    @Override
    public StoredFiles.Writer create(String name) throws StorageException {
        Path file = directory().resolve(PartNames.check(name));
        try {
            if (!Files.isDirectory(directory())) {
                DurableFiles.createDirectory(directory()); // Not its parents: a late attempt must not recreate them.
            }
            DurableFiles.syncDirectory(layout.staging().directory());
            return new Draft(file);
        } catch (NoSuchFileException e) {
            throw LocalOutputArea.gone(layout, e);
        } catch (IOException e) {
            throw failure("Cannot create " + file, e);
        }
    }

    @Override
    public Optional<ReadableFile> open(String name) throws StorageException {
        Path file = directory().resolve(PartNames.check(name));
        try {
            return Optional.of(LocalReadableFile.open(file));
        } catch (StorageException e) {
            if (e.getCause() instanceof NoSuchFileException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public void delete(Predicate<String> isSuperseded) throws StorageException {
        try {
            for (Path file : LocalPaths.children(directory())) {
                if (isSuperseded.test(String.valueOf(file.getFileName()))) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (NoSuchFileException none) {
            // Nothing was stored, or the job has ended.
        } catch (IOException e) {
            throw failure("Cannot delete old stored outputs in " + directory(), e);
        }
    }

    private static StorageException failure(String tried, IOException e) {
        return LocalPaths.failure(tried, e, "check the free space and the permissions of the worker's user");
    }

    private final class Draft implements StoredFiles.Writer {
        private final Path file;
        private final Path draft;
        private final FileChannel channel;

        Draft(Path file) throws IOException {
            this.file = file;
            this.draft = directory().resolve(file.getFileName() + "." + UUID.randomUUID());
            this.channel = FileChannel.open(draft, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws StorageException {
            try {
                DurableFiles.writeAll(channel, ByteBuffer.wrap(bytes, offset, length));
            } catch (IOException e) {
                throw failure("Cannot write " + file, e);
            }
        }

        @Override
        public void commit() throws StorageException {
            try {
                channel.force(true);
                channel.close();
                DurableFiles.rename(draft, file);
                DurableFiles.syncDirectory(directory());
            } catch (IOException e) {
                throw failure("Cannot write " + file, e);
            }
        }

        @Override
        public void close() throws StorageException {
            try {
                channel.close();
                Files.deleteIfExists(draft);
            } catch (IOException e) {
                throw failure("Cannot remove " + draft, e);
            }
        }
    }

    private Path directory() {
        return layout.staging().storedFiles();
    }
}
