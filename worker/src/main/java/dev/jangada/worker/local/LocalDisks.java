package dev.jangada.worker.local;

import dev.jangada.protocol.ResourceUse;
import dev.jangada.protocol.v1.Resources;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The additional disks on which a worker keeps the files of attempts. The worker has one {@link ProcessDirectory} on
 * each, with the layout of a worker's directory. Thread-safe.
 */
public final class LocalDisks {

    /** No additional disks, so attempts use the worker's directory. */
    static final LocalDisks NONE = new LocalDisks(List.of());

    private static final Logger LOG = LoggerFactory.getLogger(LocalDisks.class);

    private final List<Disk> disks;

    /** The last logged problem of each disk. */
    private final Map<Path, String> problems = new ConcurrentHashMap<>();

    private record Disk(Path configured, ProcessDirectory directory, FileStore store) {}

    private LocalDisks(List<Disk> disks) {
        this.disks = List.copyOf(disks);
    }

    /**
     * Creates the worker's directory on each disk. Skips broken disks, so that a worker can restart without them.
     *
     * @param identity selects the directory that the earlier processes of this worker have used
     * @param marker a file that exists for as long as the worker may restart
     * @throws WorkerStartException if a path does not exist, or no disk is usable
     */
    static LocalDisks open(List<Path> paths, UserPrincipal self, String identity, Path marker)
            throws WorkerStartException {
        for (Path path : paths) {
            if (Files.notExists(path)) {
                throw new WorkerStartException(
                        "The directory " + path + " does not exist: create or mount it, or remove it from --disks.");
            }
        }
        List<Disk> disks = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (Path path : paths) {
            try {
                FileStore store = Files.getFileStore(path);
                disks.add(new Disk(
                        path,
                        ProcessDirectory.retake(
                                PrivateDirectories.ofWorkers(path.toRealPath(), self), identity, Optional.of(marker)),
                        store));
            } catch (IOException e) {
                LOG.error("disk={} is not used ({}): repair it, and restart the worker", path, e.toString());
                failures.add(e.toString());
            }
        }
        if (disks.isEmpty() && !paths.isEmpty()) {
            throw new WorkerStartException("The worker cannot use any of its --disks (" + String.join("; ", failures)
                    + "): check that they are directories that its user may write to.");
        }
        return new LocalDisks(disks);
    }

    List<ProcessDirectory> directories() {
        return disks.stream().map(Disk::directory).toList();
    }

    /**
     * Returns the order in which an attempt tries the disks. The order is random and weighted by free space, so
     * executors spread their files without coordination. Full disks come last.
     */
    public static List<Path> inOrderOfUse(List<Path> roots) {
        record Draw(Path root, boolean isFull, double rank) {}
        List<Draw> draws = new ArrayList<>();
        for (Path root : roots) {
            Resources space = ResourceUse.of(root);
            // Among exponential variables, each is the smallest with a probability proportional to its rate.
            double rank = ThreadLocalRandom.current().nextExponential() / (space.getDiskFreeBytes() + 1.0);
            draws.add(new Draw(root, ResourceUse.isDiskFull(space), rank));
        }
        draws.sort(Comparator.comparing(Draw::isFull).thenComparingDouble(Draw::rank));
        return draws.stream().map(Draw::root).toList();
    }

    /**
     * Measures the space that attempts can use, and logs the disks that have failed or recovered. The result counts as
     * full if every disk is full or broken. Blocks if a disk hangs.
     *
     * @param own the measurement of the worker's directory, without which no attempt can run
     */
    Resources measure(Resources own) {
        if (disks.isEmpty() || ResourceUse.isDiskFull(own)) {
            return own;
        }
        Map<FileStore, Resources> usable = new HashMap<>(); // Two directories may be on one file system.
        Resources lastResort = own.toBuilder().setDiskFreeBytes(0).build();
        for (Disk disk : disks) {
            Resources space = ResourceUse.of(disk.directory().path());
            try {
                Path probe = disk.directory().path().resolve("probe");
                Files.deleteIfExists(probe);
                Files.delete(Files.createDirectory(probe));
            } catch (IOException e) {
                report(disk, "cannot be written (" + e + "): check its free space and its health");
                continue;
            }
            if (ResourceUse.isDiskFull(space)) {
                report(disk, "is full: free some space there");
                lastResort = space.getDiskFreeBytes() > lastResort.getDiskFreeBytes() ? space : lastResort;
            } else {
                usable.put(disk.store(), space);
                if (problems.remove(disk.configured()) != null) {
                    LOG.info("disk={} is usable again", disk.configured());
                }
            }
        }
        return usable.values().stream().reduce(LocalDisks::sum).orElse(lastResort);
    }

    private static Resources sum(Resources one, Resources other) {
        return one.toBuilder()
                .setDiskBytes(one.getDiskBytes() + other.getDiskBytes())
                .setDiskFreeBytes(one.getDiskFreeBytes() + other.getDiskFreeBytes())
                .build();
    }

    private void report(Disk disk, String problem) {
        if (!problem.equals(problems.put(disk.configured(), problem))) {
            LOG.error("disk={} {}", disk.configured(), problem);
        }
    }
}
