package dev.jangada.worker.shuffle;

import dev.jangada.engine.run.Extent;
import dev.jangada.engine.task.Segment;
import dev.jangada.protocol.v1.WorkerLocation;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.local.JobDirectory;
import dev.jangada.worker.local.SandboxDirectory;
import dev.jangada.worker.local.WorkerMarker;
import dev.jangada.worker.shuffle.MapOutputTable.Location;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Finds map outputs that can be read directly from this host's file system. Thread-safe. */
public final class LocalSegments {

    private final String hostId;
    private final String clusterId;
    /** Caches whether the directory of each worker on this host has the expected marker file. */
    private final Map<WorkerLocation, Boolean> holders = new ConcurrentHashMap<>();

    /**
     * In a sandbox, maps this worker to the sandbox directory. Other workers' outputs are hidden there. Otherwise
     * empty.
     */
    private final Map<WorkerToken, Path> sandbox;

    /**
     * Creates an instance for an executor of the worker {@code self}. Its {@code directory} may be a sandbox directory.
     */
    public LocalSegments(String hostId, String clusterId, WorkerToken self, Path directory) {
        this.hostId = hostId;
        this.clusterId = clusterId;
        this.sandbox = SandboxDirectory.contains(directory) ? Map.of(self, directory) : Map.of();
    }

    /**
     * Returns a segment as a range of a local file. Returns empty if the output is on another host or unreadable here,
     * so that it must be fetched.
     */
    public Optional<Segment> find(Location place, int partition, int partitions) {
        WorkerLocation holder = place.holder();
        if (!isHere(holder)) {
            return Optional.empty();
        }
        try {
            Path directory = sandbox.getOrDefault(holder.getWorker(), Path.of(holder.getDirectory()));
            Path file = JobDirectory.mapOutput(directory, holder.getWorker(), place.attempt());
            try (FileChannel channel = FileChannel.open(file)) {
                Extent extent = SegmentLocator.locate(channel, file, partition, partitions);
                return Optional.of(
                        new Segment.InFile(place.attempt().getIndex(), file, extent.offset(), extent.length()));
            }
        } catch (IOException | IllegalArgumentException e) {
            // Fetch it instead. Its worker gives a better error message.
            return Optional.empty();
        }
    }

    /** Returns whether a worker's files can be read directly. */
    boolean isHere(WorkerLocation holder) {
        if (!sandbox.isEmpty()) {
            return sandbox.containsKey(holder.getWorker());
        }
        return holder.getHostId().equals(hostId) && holders.computeIfAbsent(holder, this::sharesFiles);
    }

    private boolean sharesFiles(WorkerLocation holder) {
        try {
            WorkerMarker expected = new WorkerMarker(holder.getWorker().getWorker(), clusterId);
            return WorkerMarker.read(Path.of(holder.getDirectory()))
                    .filter(expected::equals)
                    .isPresent();
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}
