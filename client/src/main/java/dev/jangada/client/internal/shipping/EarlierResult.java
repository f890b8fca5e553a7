package dev.jangada.client.internal.shipping;

import dev.jangada.client.RefusedException;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.common.ExternalTable;
import dev.jangada.data.Version;
import dev.jangada.data.VersionLog;
import dev.jangada.data.Warehouse;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.FindJobResponse;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.WriteMode;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.table.Tables;
import dev.jangada.storage.upload.InputUpload;
import dev.jangada.storage.upload.UploadedFiles;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the success of a job still answers a submission that repeats its token. The output must still be the
 * job's, and the inputs must be as the job has read them. It is no change if all inputs are gone: programs delete and
 * archive what a job has consumed. Uploaded and shared inputs are judged separately.
 */
final class EarlierResult {
    private static final String REMOVED = "has been removed or moved since";

    private final MasterClient masters;

    /** The job of the token. */
    private final JobInfo job;

    /** What the masters know of that job's inputs. */
    private final FindJobResponse found;

    /** Whether a new job would upload the files that this host has now. */
    private final boolean uploadsInputs;

    EarlierResult(MasterClient masters, JobInfo job, FindJobResponse found, boolean uploadsInputs) {
        this.masters = masters;
        this.job = job;
        this.found = found;
        this.uploadsInputs = uploadsInputs;
    }

    /**
     * Returns the job.
     *
     * @throws RefusedException if its result is stale; the exception is retryable if nobody can tell at the moment
     */
    JobInfo requireCurrent() {
        Optional<String> problem = staleness();
        if (problem.isPresent()) {
            throw stale(problem.get(), null);
        }
        return job;
    }

    /** Returns why the job's success no longer counts, as a clause, or empty if it does. */
    Optional<String> staleness() {
        if (job.getProgram().hasRemoval()) {
            return Optional.empty();
        }
        return checking(this::lossOfOutput)
                .map(loss -> "its output " + JobRequests.describe(job.getOutput()) + " " + loss)
                .or(() -> Optional.of("its inputs have changed since it read them")
                        .filter(any -> haveInputsChanged()));
    }

    boolean haveInputsChanged() {
        return checking(() -> haveSharedInputsChanged() || (uploadsInputs && haveUploadsChanged()));
    }

    /**
     * Lets a new job replace the output, if that is still this job's.
     *
     * @throws RefusedException if the new job would count the rows of this one a second time
     */
    void allowReplacing(JobRequest.Builder next) {
        OutputTarget output = next.getOutput();
        if (checking(this::lossOfOutput).isPresent()) {
            return;
        }
        Optional<String> accumulation = Accumulation.of(next, job.getOutput());
        if (accumulation.isPresent()) {
            throw new RefusedException(
                    RefusedException.Reason.TOKEN_CONFLICT,
                    job.getId() + " has this token and has succeeded. Its result is stale, but the job "
                            + accumulation.get() + ", so a second run could add the same rows to "
                            + JobRequests.describe(output) + " again. Let it replace its partitions or rows from"
                            + " other inputs. To run it again as it is, use a new token; to accept the earlier run,"
                            + " give --accept-stale in place of --rerun-stale",
                    null);
        } else if (!JobRequests.location(output).equals(JobRequests.location(job.getOutput()))
                || !JobRequests.tables(job.getOutput()).isEmpty()
                || ExternalTable.isExternal(JobRequests.location(output))) {
            return;
        } else if (output.hasFiles()) {
            next.getOutputBuilder().getFilesBuilder().setOverwrite(true);
        } else if (output.getDataSet().getMode() == WriteMode.CREATE) {
            next.getOutputBuilder().getDataSetBuilder().setMode(WriteMode.REPLACE);
        }
    }

    /** A question to the storages. */
    private interface Question<T> {
        T ask() throws StorageException;
    }

    private <T> T checking(Question<T> question) {
        try {
            return question.ask();
        } catch (StorageException e) {
            if (!e.retryable()) {
                throw stale("its inputs and output cannot be checked (" + e.getMessage() + ")", e);
            }
            throw new RefusedException(
                    RefusedException.Reason.OVERLOADED,
                    job.getId() + " has this token and has succeeded, but its inputs and output cannot be checked now ("
                            + e.getMessage() + "). Submit it again later with the same token",
                    e);
        }
    }

    private RefusedException stale(String problem, @Nullable Throwable cause) {
        return new RefusedException(
                RefusedException.Reason.TOKEN_CONFLICT,
                job.getId() + " has this token and has succeeded, but " + problem
                        + ". To run it again whenever that is so, add --rerun-stale, or use a new token. To accept the"
                        + " earlier run, add --accept-stale. Java has Job.rerunStale() and Job.acceptStale()",
                cause);
    }

    /** Returns what has happened to the output, or empty if it still holds the job's result. */
    private Optional<String> lossOfOutput() throws StorageException {
        OutputTarget output = job.getOutput();
        String own = new JobIdentity("", found.getIncarnation(), job.getId()).tag();
        if (output.hasDataSet()) {
            VersionLog versions = versions(output.getDataSet().getTarget());
            return versions.latest().exists() ? versions.replacerOf(own).map(this::replacedBy) : Optional.of(REMOVED);
        } else if (!output.hasFiles()) {
            return Optional.empty(); // Returned records are missed when the client reads them.
        } else if (ExternalTable.isExternal(JobRequests.location(output))) {
            return Optional.empty(); // Such a table moves on, and a commit is never repeated.
        }
        String path = JobRequests.tables(output).isEmpty()
                ? JobRequests.location(output)
                : Tables.pathOfChange(JobRequests.location(output), own);
        if (PathComparison.publisherHere(path).equals(own)) {
            return Optional.empty();
        }
        List<String> publishers =
                answers(survey().publisher(path)).filter(tag -> !tag.isEmpty()).toList();
        // A table moves on. To run the job again would undo a later correction or removal of its partitions.
        boolean isSuperseded = !JobRequests.tables(output).isEmpty() && !publishers.isEmpty();
        return publishers.contains(own) || isSuperseded
                ? Optional.empty()
                : Optional.of(publishers.isEmpty() ? REMOVED : replacedBy(publishers.get(0)));
    }

    private String replacedBy(String writer) {
        String prefix = found.getIncarnation() + "-";
        return "has been replaced by " + (writer.startsWith(prefix) ? writer.substring(prefix.length()) : writer);
    }

    private boolean haveSharedInputsChanged() throws StorageException {
        long ofFiles = found.getInputVersion();
        boolean hasDataSet = false;
        boolean lacksDataSet = false;
        String written = job.getOutput().getDataSet().getTarget().getName();
        for (DataSetRef dataSet : job.getInputsList().stream()
                .filter(input ->
                        input.hasDataSet() && !input.getDataSet().getName().equals(written))
                .map(InputPath::getDataSet)
                .distinct()
                .toList()) {
            Version latest = versions(dataSet).latest();
            hasDataSet |= latest.exists();
            lacksDataSet |= !latest.exists();
            ofFiles -= latest.changed();
        }
        List<String> patterns = job.getInputsList().stream()
                .filter(input -> input.hasPath() && !UploadedFiles.isUploaded(input.getPath()))
                .map(InputPath::getPath)
                .filter(path -> JobRequests.isWatched(path, job.getOutput()))
                .toList();
        List<OptionalLong> here =
                patterns.stream().map(PathComparison::versionHere).toList();
        if (!lacksDataSet && here.stream().allMatch(OptionalLong::isPresent) && sum(here.stream()) == ofFiles) {
            return false;
        } else if (patterns.isEmpty()) {
            return hasDataSet;
        }
        List<HostViews<OptionalLong>> inputs = survey().versions(patterns);
        boolean hasFiles = false;
        for (HostViews<OptionalLong> views : inputs) {
            hasFiles |= answers(views).anyMatch(OptionalLong::isPresent);
        }
        return (hasDataSet || hasFiles) && (lacksDataSet || differs(inputs, ofFiles));
    }

    /** Returns whether no worker sees the files in the given version. */
    private static boolean differs(List<HostViews<OptionalLong>> inputs, long version) {
        return inputs.get(0).workers().keySet().stream()
                .noneMatch(worker ->
                        sum(inputs.stream().map(views -> views.workers().getOrDefault(worker, OptionalLong.empty())))
                                == version);
    }

    private static long sum(Stream<OptionalLong> versions) {
        return versions.mapToLong(version -> version.orElse(0)).sum();
    }

    /** Compares the contents, because the masters know the artifacts by their digests. */
    private boolean haveUploadsChanged() throws StorageException {
        InputUpload upload = new InputUpload();
        boolean hasFiles = false;
        for (InputPath input : job.getInputsList()) {
            if (UploadedFiles.isUploaded(input.getPath())) {
                String pattern = input.getPath().substring(InputUpload.PREFIX.length());
                if (PathComparison.versionHere(pattern).isPresent()) {
                    upload.add(pattern, input.getDisplayName());
                    hasFiles = true;
                }
            }
        }
        return hasFiles
                && !found.getUploadsList()
                        .equals(upload.write().stream()
                                .map(JobSubmission::digest)
                                .toList());
    }

    private VersionLog versions(DataSetRef dataSet) throws StorageException {
        return WarehouseAccess.forReading(
                        masters, Warehouse.at(dataSet.getWarehouse()), Optional.of(dataSet.getName()), true)
                .versions(dataSet.getName());
    }

    private PathComparison survey() {
        return PathComparison.waitingForWorkers(PathComparison.leaderOf(masters));
    }

    private static <V> Stream<V> answers(HostViews<V> views) throws StorageException {
        if (views.workers().isEmpty()) {
            throw StorageException.temporary("no worker can look at them; see jangada status", null);
        }
        return views.workers().values().stream();
    }
}
