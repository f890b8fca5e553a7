package dev.jangada.chaos.process;

import dev.jangada.chaos.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Gives nodes of a cluster their own {@link LoopDisk}, mounted at their data directories. */
public final class NodeDisks implements AutoCloseable {
    /** A master refuses to start with less than 256 MiB free. */
    private static final long MASTER_BYTES = 400L << 20;

    private static final long WORKER_BYTES = 200L << 20;

    private final ProcessCluster cluster;
    private final List<String> owners;
    private final Map<String, LoopDisk> disks = new TreeMap<>();
    private Optional<String> unavailableReason;

    /** Prepares disks for the given nodes of a cluster that has not started yet. */
    public NodeDisks(ProcessCluster cluster, List<String> owners) {
        this.cluster = cluster;
        this.owners = List.copyOf(owners);
        this.unavailableReason = LoopDisk.unavailableReason();
    }

    /** Creates and mounts the disks. If that fails, {@link #unavailableReason} returns the error. */
    public void mount() {
        if (unavailableReason.isPresent()) {
            return;
        }
        try {
            Path images = Files.createDirectories(cluster.directory().resolve("disks"));
            for (String node : owners) {
                long bytes = cluster.masters().contains(node) ? MASTER_BYTES : WORKER_BYTES;
                disks.put(node, LoopDisk.mount(images.resolve(node + ".ext4"), bytes, cluster.home(node)));
            }
        } catch (IOException e) {
            close();
            unavailableReason = Optional.of("cannot create and mount a file system: " + e.getMessage());
        }
    }

    /** Returns why there are no disks, or empty if they are available. */
    public Optional<String> unavailableReason() {
        return unavailableReason;
    }

    /** Returns the nodes that have their own disk. */
    public List<String> nodes() {
        return List.copyOf(disks.keySet());
    }

    /**
     * Returns the disk of a node.
     *
     * @throws IllegalArgumentException if the node has none
     */
    public LoopDisk of(String node) {
        return Optional.ofNullable(disks.get(node))
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + node + "' has no disk of its own: choose from " + disks.keySet()
                                + unavailableReason.map(why -> "; " + why).orElse("")));
    }

    /** Repairs all disks and frees their space. Nodes with a broken disk are killed first. */
    public void restore() throws IOException {
        for (Map.Entry<String, LoopDisk> one : disks.entrySet()) {
            if (one.getValue().isDead()) {
                cluster.kill(one.getKey());
                one.getValue().remount();
            }
            one.getValue().free();
        }
    }

    /** Unmounts all disks. No process may be using them. */
    @Override
    public void close() {
        for (LoopDisk disk : disks.values()) {
            try {
                disk.close();
            } catch (IOException e) {
                unavailableReason = Optional.of("a disk could not be unmounted: " + e.getMessage());
            }
        }
        disks.clear();
    }
}
