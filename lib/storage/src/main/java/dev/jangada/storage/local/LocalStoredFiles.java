package dev.jangada.storage.local;

import dev.jangada.storage.PartNames;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.LocalPaths;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps stored outputs in the staging directory. Each file is written under a temporary name, synced, and renamed.
 */
final class LocalStoredFiles implements StoredFiles {
    /** How much the free space of one disk may change between two measurements. */
    private static final long MAX_DRIFT_BYTES = 256L << 20;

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
            return new DraftFile(file, true);
        } catch (NoSuchFileException e) {
            throw LocalOutputArea.gone(layout, e);
        } catch (IOException e) {
            throw DraftFile.failure("Cannot create " + file, e);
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
            throw DraftFile.failure("Cannot delete old stored outputs in " + directory(), e);
        }
    }

    /** Compares the space, because bind mounts, overlays and subvolumes of one disk differ in all else. */
    @Override
    public boolean sharesDiskWith(Path file) {
        File own = layout.staging().directory().toFile();
        File other = file.toFile();
        return own.getTotalSpace() > 0
                && own.getTotalSpace() == other.getTotalSpace()
                && Math.abs(own.getUsableSpace() - other.getUsableSpace()) < MAX_DRIFT_BYTES;
    }

    private Path directory() {
        return layout.staging().storedFiles();
    }
}
