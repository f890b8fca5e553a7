package dev.jangada.worker.artifact;

import dev.jangada.common.Checksums;
import dev.jangada.worker.local.UntrustedFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches job jars on the worker's disk. Every use verifies the jar's checksum, and a corrupt jar is fetched again. An
 * unused jar is kept for a while, because users often resubmit the same jar and a job may have just requested it.
 * Thread-safe.
 */
public final class ArtifactCache {

    private static final Logger LOG = LoggerFactory.getLogger(ArtifactCache.class);
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");

    private final Path directory;
    private final ArtifactSource source;
    private final Map<String, Entry> entries = new HashMap<>();

    /** The state of one artifact. Its monitor is held while the artifact is verified, fetched or deleted. */
    private static final class Entry {
        private long usedNanos = System.nanoTime();
    }

    /** Creates a cache in a directory. */
    public ArtifactCache(Path directory, ArtifactSource source) {
        this.directory = directory;
        this.source = source;
    }

    /**
     * Returns the files of the artifacts in the given order, and fetches any that are missing.
     *
     * @throws ArtifactException if an artifact cannot be fetched
     */
    public List<Path> paths(List<String> digests) throws ArtifactException {
        List<Path> paths = new ArrayList<>(digests.size());
        for (String digest : digests) {
            paths.add(path(digest));
        }
        return paths;
    }

    private Path path(String digest) throws ArtifactException {
        if (!DIGEST.matcher(digest).matches()) {
            throw new ArtifactException("'" + digest + "' is not a valid artifact digest", null);
        }
        Path file = directory.resolve(digest + ".jar");
        Entry entry;
        synchronized (entries) {
            entry = entries.computeIfAbsent(digest, any -> new Entry());
        }
        synchronized (entry) {
            entry.usedNanos = System.nanoTime();
            if (!isIntact(digest, file)) {
                fetch(digest, file);
            }
        }
        return file;
    }

    /**
     * Verifies the whole file. A class loader would miss some corruption, and corrupt code can produce wrong output.
     */
    private static boolean isIntact(String digest, Path file) throws ArtifactException {
        try (DigestInputStream in =
                new DigestInputStream(Channels.newInputStream(UntrustedFiles.open(file)), Checksums.sha256())) {
            in.transferTo(OutputStream.nullOutputStream());
            boolean isIntact = hex(in.getMessageDigest()).equals(digest);
            if (!isIntact) {
                LOG.warn("the artifact {} is damaged on this disk: it is fetched again", file);
            }
            return isIntact;
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw new ArtifactException(
                    "the job's artifact " + digest.substring(0, 12) + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }

    private void fetch(String digest, Path file) throws ArtifactException {
        Path draft = directory.resolve(digest + ".new");
        try {
            MessageDigest sha256 = Checksums.sha256();
            try (OutputStream out = new DigestOutputStream(
                    Channels.newOutputStream(UntrustedFiles.open(
                            draft,
                            StandardOpenOption.CREATE,
                            StandardOpenOption.TRUNCATE_EXISTING,
                            StandardOpenOption.WRITE)),
                    sha256)) {
                source.fetch(digest, out);
            }
            String found = hex(sha256);
            if (!found.equals(digest)) {
                throw new IOException("the data from the masters has the digest " + found);
            }
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new ArtifactException(
                    "the job's artifact " + digest.substring(0, 12) + " cannot be fetched: " + e.getMessage(), e);
        }
    }

    /** Deletes the artifacts that are not in {@code needed} and have been unused for at least the given time. */
    public void deleteUnused(Set<String> needed, Duration unused) throws IOException {
        Map<String, Entry> all;
        synchronized (entries) {
            all = new HashMap<>(entries);
        }
        for (Map.Entry<String, Entry> kept : all.entrySet()) {
            Entry entry = kept.getValue();
            synchronized (entry) {
                if (!needed.contains(kept.getKey()) && System.nanoTime() - entry.usedNanos >= unused.toNanos()) {
                    Files.deleteIfExists(directory.resolve(kept.getKey() + ".jar"));
                }
            }
        }
    }
}
