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

/** Finds the segments of this worker's map outputs that others ask for. Thread-safe. */
public final class ShuffleService {

    private final Path directory;
    private final RunFileCache files;
    private final DataPortAuthorizer guard;
    private final Supplier<Identity> identity;
    private final AtomicLong bytesServed = new AtomicLong();

    /**
     * Identifies the server.
     *
     * @param clusterId the cluster; empty before the worker has joined one
     * @param self the worker in its present epoch
     */
    public record Identity(String clusterId, WorkerToken self) {}

    /**
     * Locates a requested map output. Whoever gets it closes the file.
     *
     * @param file the run file
     * @param position where in it the bytes begin
     * @param length how many there are
     * @param total how long the whole segment is
     */
    record Found(FileChannel file, long position, long length, long total) {}

    /** Serves run files below a worker's directory. */
    public ShuffleService(Path directory, RunFileCache files, Supplier<Identity> identity, DataPortAuthorizer guard) {
        this.guard = guard;
        this.directory = directory;
        this.files = files;
        this.identity = identity;
    }

    /** How many bytes went out so far. */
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
     * Finds a segment, and opens its file.
     *
     * @throws IOException when it cannot be had; the message says why
     */
    Found find(FetchRequest request) throws IOException {
        Path path = locate(request);
        FileChannel file = open(path); // First, because this refuses the links that reading the footer would follow.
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
            // An output in memory is a link to a file of the same name. A job may have made any other, to what it can't
            // see itself.
            Path file = !SandboxDirectory.contains(path) && Files.isSymbolicLink(path) ? path.toRealPath() : path;
            if (!file.endsWith(path.getFileName())) {
                throw FetchException.gone(path + " is no run file", null);
            }
            return UntrustedFiles.open(file);
        } catch (NoSuchFileException e) {
            throw FetchException.missing(e);
        }
    }

    /** Returns the refusal for a probe, or an empty string if this is the worker that it looks for. */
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
            // In a sandbox a link only says that the output is in memory. Where it leads is the job's choice, and is
            // ignored.
            Path onDisk = JobDirectory.mapOutput(roots.get(0), me.self(), request.getMap());
            return Files.isSymbolicLink(onDisk)
                    ? JobDirectory.mapOutput(roots.get(1), me.self(), request.getMap())
                    : onDisk;
        } catch (IllegalArgumentException e) {
            throw FetchException.gone(String.valueOf(e.getMessage()), e);
        }
    }
}
