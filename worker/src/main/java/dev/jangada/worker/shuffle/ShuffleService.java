package dev.jangada.worker.shuffle;

import dev.jangada.engine.run.Extent;
import dev.jangada.protocol.v1.AttemptRef;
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
    public ShuffleService(Path directory, Supplier<Identity> identity, DataPortAuthorizer guard) {
        this.guard = guard;
        this.directory = directory;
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
        FileChannel file = open(path);
        try {
            Extent extent = SegmentLocator.locate(file, path, request.getPartition(), request.getMorePartitions() + 1);
            long offset = request.getOffset();
            if (offset < 0 || offset > extent.length()) {
                throw FetchException.gone("the segment has " + extent.length() + " bytes, and no byte " + offset, null);
            }
            return new Found(file, extent.offset() + offset, extent.length() - offset, extent.length());
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /**
     * Opens an output of this worker, wherever it is kept. Does not follow links that a job has planted.
     *
     * @throws FetchException if the output is missing
     */
    private static FileChannel open(Path path) throws IOException {
        try {
            // An output in memory or on another disk is a link to a file with the same name. Any other link may be a
            // job's attempt to read a file that it cannot see.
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

    private Path locate(FetchRequest request) throws IOException {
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
        return locate(me.self(), request.getMap());
    }

    private Path locate(WorkerToken holder, AttemptRef output) throws IOException {
        try {
            TaskStage stage = AttemptNames.check(output).getStage();
            if (stage != TaskStage.MAP && stage != TaskStage.REDUCE) {
                throw new IllegalArgumentException("only map and reduce tasks have outputs to fetch");
            }
            List<Path> roots = SandboxDirectory.rootsOf(directory, output.getJob());
            if (roots.isEmpty()) {
                return JobDirectory.mapOutput(directory, holder, output);
            }
            Path file = JobDirectory.mapOutput(roots.get(0), holder, output);
            if (!Files.isSymbolicLink(file)) {
                return file;
            }
            // The job controls the link's target, so the target may only select one of the job's own directories.
            Path target = Files.readSymbolicLink(file);
            return roots.stream()
                    .map(root -> JobDirectory.mapOutput(root, holder, output))
                    .filter(target::equals)
                    .findFirst()
                    .orElseThrow(() -> FetchException.gone(file + " is not a run file", null));
        } catch (IllegalArgumentException e) {
            throw FetchException.gone(String.valueOf(e.getMessage()), e);
        }
    }
}
