package dev.jangada.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;

/**
 * Keeps a job's notes in its staging directory. Each is a directory with one file, since a rename replaces a file, but never a directory
 * that holds something: of several writers one wins, without locks or links, which HDFS lacks. Thread-safe.
 */
final class LocalNotes {

    private static final String CONTENT = "content";

    private final OutputPlaces places;
    private final Path directory;

    LocalNotes(OutputPlaces places) {
        this.places = places;
        this.directory = places.staging().notes();
    }

    Optional<byte[]> read(String name) throws StorageException {
        Path file = directory.resolve(PartNames.check(name)).resolve(CONTENT);
        try {
            return Optional.of(RegularFiles.read(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot read " + file, e, "check the health of the disk");
        }
    }

    byte[] create(String name, byte[] content) throws StorageException {
        Path note = directory.resolve(PartNames.check(name));
        try {
            Path draft = draft(content);
            try {
                Durable.rename(draft, note);
            } catch (IOException e) {
                Durable.deleteTree(draft);
                return read(name).orElseThrow(() -> e);
            }
            Durable.syncDirectory(directory);
            return content;
        } catch (NoSuchFileException e) {
            throw LocalOutputArea.gone(places, e);
        } catch (IOException e) {
            throw LocalPaths.failure(
                    "Cannot create " + note, e, "check the space and the rights of the worker's user there");
        }
    }

    private Path draft(byte[] content) throws IOException {
        if (!Files.isDirectory(directory)) {
            Durable.createDirectory(directory);
            Durable.syncDirectory(places.staging().directory());
        }
        Path draft = Files.createDirectory(directory.resolve("~new-" + UUID.randomUUID()));
        try (FileChannel channel =
                FileChannel.open(draft.resolve(CONTENT), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        Durable.syncDirectory(draft);
        return draft;
    }
}
