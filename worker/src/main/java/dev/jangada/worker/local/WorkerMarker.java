package dev.jangada.worker.local;

import dev.jangada.storage.OutputArea;
import dev.jangada.storage.fs.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The content of {@code worker.marker}, which names the worker that a directory belongs to.
 *
 * @param worker the worker's id
 * @param clusterId the id of its cluster; empty until it has joined one
 */
public record WorkerMarker(String worker, String clusterId) {

    /** The file's name in the worker's directory. */
    public static final String FILE = OutputArea.WORKER_MARKER;

    private static final String VERSION = "1";
    private static final int MAX_BYTES = 4096;

    /**
     * Reads the marker of a worker's directory, or returns empty if there is none.
     *
     * @throws IOException if the file is unreadable or invalid
     */
    public static Optional<WorkerMarker> read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new IOException(file + " is too long for a worker's marker");
            }
            Map<String, String> values = new HashMap<>();
            new String(UntrustedFiles.read(file, MAX_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .forEach(line -> {
                        int at = line.indexOf('=');
                        if (at > 0) {
                            values.put(line.substring(0, at), line.substring(at + 1));
                        }
                    });
            String worker = values.get("worker");
            if (worker == null || !VERSION.equals(values.get("version"))) {
                throw new IOException(file + " is not a worker's marker of version " + VERSION);
            }
            return Optional.of(new WorkerMarker(worker, values.getOrDefault("cluster", "")));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Writes the marker atomically and durably. */
    void write(Path directory) throws IOException {
        Path draft = directory.resolve(FILE + ".new");
        String text = "version=" + VERSION + "\nworker=" + worker + "\ncluster=" + clusterId + "\n";
        try (FileChannel channel = UntrustedFiles.open(
                draft, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            DurableFiles.writeAll(channel, StandardCharsets.UTF_8.encode(text));
            channel.force(true);
        }
        Files.move(draft, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.syncDirectory(directory);
    }
}
