package dev.jangada.storage.local;

import dev.jangada.storage.PartNames;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.RegularFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * Implements a job's write-once store on a local file system or HDFS, in the job's staging directory. Thread-safe.
 *
 * <p>A writer puts its value into a temporary directory, and renames that directory to the name of the entry. A rename
 * never replaces a non-empty directory, so exactly one writer wins. This needs no locks or links, which HDFS lacks.
 */
final class LocalWriteOnceStore {

    private static final String CONTENT = "content";

    private final OutputLayout layout;

    LocalWriteOnceStore(OutputLayout layout) {
        this.layout = layout;
    }

    Optional<byte[]> read(String name) throws StorageException {
        Path file = directory().resolve(PartNames.check(name)).resolve(CONTENT);
        try {
            return Optional.of(RegularFiles.read(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot read " + file, e, "check the health of the disk");
        }
    }

    byte[] create(String name, byte[] content) throws StorageException {
        Path note = directory().resolve(PartNames.check(name));
        try {
            Path draft = draft(content);
            try {
                DurableFiles.rename(draft, note);
            } catch (IOException e) {
                FileTrees.delete(draft);
                return read(name).orElseThrow(() -> e);
            }
            DurableFiles.syncDirectory(directory());
            return content;
        } catch (NoSuchFileException e) {
            throw LocalOutputArea.gone(layout, e);
        } catch (IOException e) {
            throw LocalPaths.failure(
                    "Cannot create " + note, e, "check the free space and the permissions of the worker's user");
        }
    }

    private Path draft(byte[] content) throws IOException {
        if (!Files.isDirectory(directory())) {
            DurableFiles.createDirectory(directory());
            DurableFiles.syncDirectory(layout.staging().directory());
        }
        Path draft = Files.createDirectory(directory().resolve("~new-" + UUID.randomUUID()));
        DurableFiles.writeNew(draft.resolve(CONTENT), content);
        DurableFiles.syncDirectory(draft);
        return draft;
    }

    private Path directory() {
        return layout.staging().writeOnceStore();
    }
}
