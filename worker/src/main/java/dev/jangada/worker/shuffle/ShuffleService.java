package dev.jangada.worker.shuffle;

import dev.jangada.engine.run.Extent;
import dev.jangada.protocol.v1.FetchRequest;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.local.JobDirectory;
import dev.jangada.worker.local.SandboxDirectory;
import dev.jangada.worker.local.UntrustedFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Validates fetch requests and finds the requested segments among this worker's map outputs. Thread-safe. */
public final class ShuffleService {

    private final Path directory;
    private final RunFileCache files;
    private final DataPortAuthorizer guard;
    private final Supplier<Identity> identity;
    private final AtomicLong bytesServed = new AtomicLong();

    /**
     * The identity that requests must name.
     *
     * @param clusterId the cluster's id; empty until the worker has joined one
     * @param self the worker's id and current epoch
     */
    public record Identity(String clusterId, WorkerToken self) {}

    /**
     * A requested range of a map output. The receiver must close the file.
     *
     * @param file the open run file
     * @param position the offset of the range in the file
     * @param length the length of the range
     * @param total the length of the whole segment
     */
    record Found(FileChannel file, long position, long length, long total) {}

    /** Creates a service for the run files in a worker's directory. */
    public ShuffleService(Path directory, RunFileCache files, Supplier<Identity> identity, DataPortAuthorizer guard) {
        this.guard = guard;
        this.directory = directory;
        this.files = files;
        this.identity = identity;
    }

    /** Returns the number of bytes served so far. */
    public long bytesServed() {
        return bytesServed.get();
    }

    DataPortAuthorizer guard() {
        return guard;
    }

    void served(long bytes) {
        bytesServed.addAndGet(bytes);
    }

    /**
     * Finds a segment and opens its file.
     *
     * @throws IOException if the segment is unavailable; the message gives the reason
     */
    Found find(FetchRequest request) throws IOException {
        Path path = locate(request);
        FileChannel file = open(path); // Open first, to reject links that reading the footer would follow.
        try {
            Extent extent = files.extent(path, request.getPartition());
            long offset = request.getOffset();
            if (offset < 0 || offset > extent.length()) {
                throw FetchException.gone("the segment has " + extent.length() + " bytes, and no byte " + offset, null);
            }
            if (file.size() < extent.offset() + extent.length()) {
                throw FetchException.gone(path + " is shorter than its footer said", null);
            }
            return new Found(file, extent.offset() + offset, extent.length() - offset, extent.length());
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private static FileChannel open(Path path) throws IOException {
        try {
            // An output in memory is a link to a file with the same name. Any other link may be a job's attempt to read
            // a file that it cannot see.
            Path file = !SandboxDirectory.contains(path) && Files.isSymbolicLink(path) ? path.toRealPath() : path;
            if (!file.endsWith(path.getFileName())) {
                throw FetchException.gone(path + " is not a run file", null);
            }
            return UntrustedFiles.open(file);
        } catch (NoSuchFileException e) {
            throw FetchException.missing(e);
        }
    }

    /** Returns the error for a probe, or an empty string if this is the expected worker. */
    String probeRefusal(FetchRequest probe) {
        Identity me = identity.get();
        if (!probe.getClusterId().equals(me.clusterId())) {
            return "a worker of another cluster answers there";
        }
        return probe.getHolder().getWorker().equals(me.self().getWorker()) ? "" : "another worker answers there";
    }

    private Path locate(FetchRequest request) throws FetchException {
        Identity me = identity.get();
        if (!request.getClusterId().equals(me.clusterId())) {
            throw FetchException.gone(
                    "this worker belongs to another cluster: " + (me.clusterId().isEmpty() ? "none" : me.clusterId()),
                    null);
        }
        if (!request.getHolder().equals(me.self())) {
            throw FetchException.gone(
                    "this is worker " + me.self().getWorker() + " in epoch "
                            + me.self().getEpoch() + ", not "
                            + request.getHolder().getWorker() + " in epoch "
                            + request.getHolder().getEpoch(),
                    null);
        }
        try {
            TaskStage stage = AttemptNames.check(request.getMap()).getStage();
            if (stage != TaskStage.MAP && stage != TaskStage.REDUCE) {
                throw new IllegalArgumentException("only map and reduce tasks have outputs to fetch");
            }
            List<Path> roots =
                    SandboxDirectory.rootsOf(directory, request.getMap().getJob());
            if (roots.isEmpty()) {
                return JobDirectory.mapOutput(directory, me.self(), request.getMap());
            }
            // In a sandbox, a link means only that the output is in memory. The job controls its target, so the target
            // is ignored.
            Path onDisk = JobDirectory.mapOutput(roots.get(0), me.self(), request.getMap());
            return Files.isSymbolicLink(onDisk)
                    ? JobDirectory.mapOutput(roots.get(1), me.self(), request.getMap())
                    : onDisk;
        } catch (IllegalArgumentException e) {
            throw FetchException.gone(String.valueOf(e.getMessage()), e);
        }
    }
}
