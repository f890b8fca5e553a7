package dev.jangada.master.artifact;

import dev.jangada.common.Platform;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores artifacts in a directory: {@code DIR/DIGEST} for complete ones, and {@code DIR/incoming/} for uploads in
 * progress. Thread-safe: this object's lock guards the index, and file contents are read and written outside it.
 */
public final class ArtifactStore implements ArtifactRepository {
    private static final Logger LOG = LoggerFactory.getLogger(ArtifactStore.class);
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");

    private final Path directory;
    private final Path incoming;
    private final LongSupplier nanoTime;
    private final Map<String, Entry> entries = new HashMap<>();

    private long arrivals;

    /** A stored artifact. {@code askedNanos} is when it was last stored or reported as present. */
    private record Entry(long length, long askedNanos) {}

    private ArtifactStore(Path directory, LongSupplier nanoTime) {
        this.directory = directory;
        this.incoming = directory.resolve("incoming");
        this.nanoTime = nanoTime;
    }

    /** Opens or creates the directory, and deletes incomplete uploads. */
    public static ArtifactStore open(Path directory) throws IOException {
        return open(directory, System::nanoTime);
    }

    public static ArtifactStore open(Path directory, LongSupplier nanoTime) throws IOException {
        ArtifactStore store = new ArtifactStore(directory.toAbsolutePath(), nanoTime);
        store.scan();
        return store;
    }

    private synchronized void scan() throws IOException {
        Files.createDirectories(incoming);
        try (DirectoryStream<Path> leftovers = Files.newDirectoryStream(incoming)) {
            for (Path leftover : leftovers) {
                Files.delete(leftover);
            }
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                if (DIGEST.matcher(name).matches()) {
                    entries.put(name, new Entry(Files.size(file), nanoTime.getAsLong()));
                }
            }
        }
    }

    @Override
    public synchronized boolean holds(String digest) {
        // The caller may rely on the answer, so restart the grace period for collection.
        return entries.computeIfPresent(digest, (name, entry) -> new Entry(entry.length(), nanoTime.getAsLong()))
                != null;
    }

    @Override
    public synchronized long length(String digest) throws IOException {
        Entry entry = entries.get(digest);
        if (entry == null) {
            throw new ArtifactException("artifact " + digest + " is not stored on this master: upload it again");
        }
        return entry.length();
    }

    /**
     * {@inheritDoc} The content is verified while it is read. For a corrupt file, the stream throws instead of reaching
     * its end, and the file is deleted.
     */
    @Override
    public InputStream open(String digest) throws IOException {
        long length = length(digest);
        return new VerifiedStream(Files.newInputStream(directory.resolve(digest)), digest, length, () -> drop(digest));
    }

    /** Deletes a corrupt file, so that the artifact is fetched from another master or uploaded again. */
    private void drop(String digest) {
        LOG.error("artifact is damaged on this disk and was dropped artifact={} directory={}", digest, directory);
        try {
            delete(digest);
        } catch (IOException e) {
            LOG.warn("damaged artifact could not be deleted artifact={}", digest, e);
        }
    }

    @Override
    public Incoming receive(String digest, long length) throws IOException {
        if (!DIGEST.matcher(digest).matches()) {
            throw new ArtifactException("'" + digest + "' is not an artifact digest (a SHA-256 in lower-case hex)");
        }
        Path file;
        synchronized (this) {
            file = incoming.resolve(digest + "." + arrivals++);
        }
        return new IncomingArtifact(this, digest, length, file);
    }

    @Override
    public synchronized Map<String, Long> lengths() {
        Map<String, Long> lengths = new LinkedHashMap<>();
        entries.entrySet().stream()
                .sorted(Comparator.comparingLong(entry -> entry.getValue().askedNanos()))
                .forEach(entry -> lengths.put(entry.getKey(), entry.getValue().length()));
        return lengths;
    }

    @Override
    public synchronized void delete(String digest) throws IOException {
        if (entries.remove(digest) != null) {
            Files.deleteIfExists(directory.resolve(digest));
        }
    }

    /** Moves a verified and synced file into the store. */
    void admit(String digest, long length, Path file) throws IOException {
        Files.move(
                file, directory.resolve(digest), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        Platform.sync(directory);
        synchronized (this) {
            entries.put(digest, new Entry(length, nanoTime.getAsLong()));
        }
    }

    /**
     * Deletes unused artifacts.
     *
     * @param needed the digests to keep
     * @param grace artifacts stored or queried within this time are also kept, because a job may be about to use them
     * @return the digests of the deleted artifacts
     */
    public List<String> collect(Set<String> needed, Duration grace) throws IOException {
        List<String> collected = new ArrayList<>();
        synchronized (this) {
            long now = nanoTime.getAsLong();
            entries.forEach((digest, entry) -> {
                if (!needed.contains(digest) && now - entry.askedNanos() > grace.toNanos()) {
                    collected.add(digest);
                }
            });
            collected.sort(null);
            for (String digest : collected) {
                delete(digest);
            }
        }
        return collected;
    }

    /** Returns the number of stored artifacts. */
    public synchronized int count() {
        return entries.size();
    }
}
