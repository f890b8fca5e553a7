package dev.jangada.cli.cluster;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.security.FileErrors;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.JsonFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/** Reads and writes {@code cluster.json}, which stores the layout of a local cluster. */
final class ClusterFile {
    private static final String NAME = "cluster.json";
    private static final JsonFile<ClusterLayout> FILE =
            new JsonFile<>(ClusterLayout.class, JsonFile.Style.EDITABLE, "fix the file, or choose another --dir");

    private ClusterFile() {}

    /** Returns the layout stored in {@code directory}, or empty if there is none. */
    static Optional<ClusterLayout> read(Path directory) {
        Path file = directory.resolve(NAME);
        try {
            return Optional.of(FILE.decode(Files.readAllBytes(file), file.toString()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (StorageException e) {
            throw CommandException.failed(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw CommandException.failed(
                    file + " cannot be read (" + e.getMessage() + "): fix the file, or choose another --dir", e);
        }
    }

    /** Replaces the stored layout atomically. */
    static void write(Path directory, ClusterLayout layout) {
        Path temporary = directory.resolve(NAME + ".new");
        try {
            Files.write(temporary, FILE.encode(layout), CREATE, TRUNCATE_EXISTING, SYNC);
            Files.move(temporary, directory.resolve(NAME), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw CommandException.failed("cannot write " + directory.resolve(NAME) + ": " + FileErrors.reason(e), e);
        }
    }
}
