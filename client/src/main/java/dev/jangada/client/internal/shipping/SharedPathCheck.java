package dev.jangada.client.internal.shipping;

import dev.jangada.client.Job;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.PathMismatchException;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.QueryStorageRequest;
import dev.jangada.protocol.v1.QueryStorageResponse;
import dev.jangada.storage.HostName;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fingerprint.DirectoryFingerprint;
import dev.jangada.storage.fingerprint.InputFingerprint;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.upload.InputUpload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the local paths of a job refer to the same files on the client and on all workers.
 *
 * <p>Before submission, it uploads inputs that only the client has and rejects paths on which hosts disagree. After the
 * job succeeds, it checks that the output is visible on the client. Call {@link #prepare} once; after that, the object
 * is thread-safe.
 */
public final class SharedPathCheck {
    private static final String MOUNT =
            "Mount one shared file system at the same path on all workers, or drain the workers that lack it";
    private static final String REMOTE =
            "add --remote-paths if you mean the workers' storage, which this host does not mount";

    private final Function<QueryStorageRequest, QueryStorageResponse> leader;
    private final Job job;
    private final Consumer<String> notices;
    private final PathSurvey survey;
    private volatile @Nullable ExpectedOutput expected;

    /** An output that must appear on this host, and its state before the job. */
    private record ExpectedOutput(String path, DirectoryFingerprint before) {}

    /**
     * Creates a check without contacting the cluster.
     *
     * @param notices receives messages for the user about uploads and about outputs that this host will not see
     */
    public SharedPathCheck(MasterClient masters, Job job, Consumer<String> notices) {
        this(PathSurvey.leaderOf(masters), job, notices);
    }

    SharedPathCheck(Function<QueryStorageRequest, QueryStorageResponse> leader, Job job, Consumer<String> notices) {
        this.leader = leader;
        this.job = job;
        this.notices = notices;
        this.survey = new PathSurvey(leader);
    }

    /**
     * Checks an output or data set before the workers remove it. The client does not need to see it, but must not have
     * a different directory at that path.
     *
     * @throws PathMismatchException if the workers might remove something other than what the user means
     */
    public static void checkRemoval(MasterClient masters, OutputTarget location) {
        String directory = JobRequests.location(location);
        if (!Storages.isLocal(directory)) {
            return;
        }
        HostViews<DirectoryFingerprint> views = new PathSurvey(PathSurvey.leaderOf(masters)).directory(directory);
        boolean hasOwn = views.here().exists();
        if (views.isStable() && !(hasOwn ? views.allAgree() : views.workersAgree())) {
            throw new PathMismatchException(
                    "Nothing was removed, because " + JobRequests.describe(location)
                            + " is not on shared storage: " + describe(views, hasOwn, directory)
                            + ". Remove it on the host that has it.",
                    null);
        }
    }

    /**
     * Checks the job's paths.
     *
     * @return the submission, extended with any uploaded inputs
     * @throws PathMismatchException if hosts disagree, or an input that only the client has cannot be uploaded
     * @throws NoLeaderException if no leader is found in time
     */
    public JobSubmission prepare(JobSubmission submission) {
        JobRequest request = submission.request();
        OutputTarget output = request.getOutput();
        Stream.concat(
                        request.getInputsList().stream()
                                .filter(InputPath::hasDataSet)
                                .map(InputPath::getDataSet),
                        output.hasDataSet() ? Stream.of(output.getDataSet().getTarget()) : Stream.empty())
                .filter(dataSet -> Storages.isLocal(dataSet.getWarehouse()))
                .distinct()
                .forEach(this::checkDataSet);
        String directory = JobRequests.location(output);
        if ((output.hasFiles() || output.hasResult()) && Storages.isLocal(directory)) {
            try {
                if (output.hasResult()) {
                    checkResult(directory);
                } else {
                    checkOutput(directory);
                }
            } catch (StorageException e) {
                // The path is unusable. Planning the job reports why.
            }
        }
        List<Integer> uploads = inputsToUpload(request);
        return uploads.isEmpty() ? submission : upload(submission, uploads);
    }

    /**
     * Checks the paths of a job that cannot upload its inputs, and whose client reads its output.
     *
     * @throws PathMismatchException unless this host and all workers see the same files
     */
    public void requireShared(JobSubmission submission) {
        String remedy = ". Use HDFS, S3, or a file system that this host and all workers mount at the same path.";
        JobRequest request = submission.request();
        List<String> inputs = request.getInputsList().stream()
                .map(JobRequests::location)
                .filter(Storages::isLocal)
                .toList();
        List<HostViews<InputFingerprint>> views = survey.inputs(inputs);
        for (int i = 0; i < inputs.size(); i++) {
            if (views.get(i).isStable() && !views.get(i).allAgree()) {
                throw new PathMismatchException(describeInput(inputs.get(i), views.get(i), true) + remedy, null);
            }
        }
        String output = JobRequests.location(request.getOutput());
        if (request.hasOutput() && Storages.isLocal(output)) {
            String parent = String.valueOf(Path.of(output).getParent());
            HostViews<DirectoryFingerprint> seen = survey.directory(parent);
            if (seen.isStable() && !seen.allAgree()) {
                throw new PathMismatchException(
                        "The output " + output + " is not on shared storage: " + describe(seen, true, parent) + remedy,
                        null);
            }
        }
    }

    private static String describeInput(String name, HostViews<InputFingerprint> views, boolean withClient) {
        return "The input " + name + " is not the same everywhere: "
                + views.describe(
                        withClient,
                        InputFingerprint::describe,
                        view -> view.describe() + " with other names, contents or times");
    }

    /** The client can read a data set through the cluster, so it need not see it. It must not have a different one. */
    private void checkDataSet(DataSetRef dataSet) {
        String directory = JobRequests.location(dataSet);
        HostViews<DirectoryFingerprint> views = survey.directory(directory);
        if (!views.isStable() || views.allAgree()) {
            return;
        }
        boolean hasOwn = views.here().exists() && !job.hasRemotePaths();
        if (hasOwn || !views.workersAgree()) {
            throw new PathMismatchException(
                    "The warehouse of the data set '" + dataSet.getName() + "' is not shared: "
                            + describe(views, hasOwn, directory) + ". "
                            + (views.workersAgree() ? "Choose another --warehouse, or " + REMOTE : MOUNT) + ".",
                    null);
        }
    }

    /** The client reads a result through the cluster, so only the workers need to share its directory. */
    private void checkResult(String output) throws StorageException {
        String parent = DirectoryFingerprint.parentOf(output);
        HostViews<DirectoryFingerprint> views = survey.directory(parent);
        if (views.isStable() && !views.workersAgree()) {
            throw new PathMismatchException(
                    "The warehouse, through which a job returns its records, is not shared: "
                            + describe(views, false, parent) + ". " + MOUNT
                            + ", or choose another --warehouse, or give the job an output.",
                    null);
        }
    }

    private void checkOutput(String output) throws StorageException {
        String parent = DirectoryFingerprint.parentOf(output);
        HostViews<DirectoryFingerprint> views = survey.directory(parent);
        String given = job.outputPath().orElse(output);
        // A relative path always refers to this host. An absolute path may be on storage that only workers mount.
        boolean isRelative = !given.startsWith("/") && !given.equals(output);
        int missingOnWorkers = views.workers().isEmpty() ? 0 : views.anyWorker().missingLevels();
        boolean isRemote = job.hasRemotePaths()
                || (!isRelative && missingOnWorkers < views.here().missingLevels());
        if (views.isStable() && !(isRemote ? views.workersAgree() : views.allAgree())) {
            throw new PathMismatchException(
                    "The output " + given + " is not on shared storage: " + describe(views, !isRemote, parent) + ". "
                            + (views.workersAgree()
                                    ? "Choose an output on a file system that this host shares with the workers, or write"
                                            + " to data:NAME and read it with jangada data get, or " + REMOTE
                                    : MOUNT + ", or choose an output on storage that they share")
                            + ".",
                    null);
        }
        if (!isRemote) {
            expected = new ExpectedOutput(output, DirectoryFingerprint.of(output));
        } else if (!views.allAgree()) {
            notices.accept("the output " + output + " will not be visible on this host (" + HostName.local()
                    + "): it goes to the storage of " + views.workerNames());
        }
    }

    /**
     * Checks that the output of a successful job is visible on this host. This catches workers that joined late or did
     * not respond to the earlier check.
     *
     * @throws PathMismatchException if a worker has the output and this host does not
     */
    public void verifyOutput() {
        ExpectedOutput output = expected;
        if (output == null || hasAppeared(output)) {
            return;
        }
        HostViews<DirectoryFingerprint> views = new PathSurvey(this::askIfLeaderExists).directory(output.path);
        // If all hosts agree, the submission was a repeat, or the output has been removed since.
        if (views.workers().isEmpty() ? !views.here().exists() : views.isStable() && !views.allAgree()) {
            throw new PathMismatchException(
                    "The job has published its output, but not on this host: " + describe(views, true, output.path)
                            + ". Copy it from the worker's host. Next time choose an output on a shared file system, or "
                            + REMOTE + ".",
                    null);
        }
    }

    /** Ignores a missing leader, because the job has already ended. */
    private QueryStorageResponse askIfLeaderExists(QueryStorageRequest request) {
        try {
            return leader.apply(request);
        } catch (NoLeaderException e) {
            return QueryStorageResponse.getDefaultInstance();
        }
    }

    private static boolean hasAppeared(ExpectedOutput output) {
        try {
            DirectoryFingerprint now = DirectoryFingerprint.of(output.path);
            return now.exists() && !now.equals(output.before);
        } catch (StorageException e) {
            return false;
        }
    }

    static String describe(HostViews<DirectoryFingerprint> views, boolean withClient, String path) {
        return views.describe(
                withClient,
                view -> view.exists() ? "a directory " + path : "no " + path,
                view -> view.exists() ? "a different directory there" : "a different directory above it");
    }

    private List<Integer> inputsToUpload(JobRequest request) {
        List<Integer> local = IntStream.range(0, request.getInputsCount())
                .filter(i -> request.getInputs(i).hasPath()
                        && Storages.isLocal(request.getInputs(i).getPath()))
                .boxed()
                .toList();
        if (job.uploadsInputs()) {
            return local;
        }
        List<HostViews<InputFingerprint>> views = survey.inputs(
                local.stream().map(i -> request.getInputs(i).getPath()).toList());
        List<Integer> uploads = new ArrayList<>();
        for (int i = 0; i < local.size(); i++) {
            if (needsUpload(request.getInputs(local.get(i)), views.get(i))) {
                uploads.add(local.get(i));
            }
        }
        return uploads;
    }

    private boolean needsUpload(InputPath input, HostViews<InputFingerprint> views) {
        if (views.allAgree()) {
            return false;
        }
        boolean isHere = views.here().files() > 0 && !job.hasRemotePaths();
        if (isHere && views.workers().values().stream().allMatch(view -> view.files() <= 0)) {
            return true;
        }
        if (views.isStable() && (isHere || !views.workersAgree())) {
            throw new PathMismatchException(
                    describeInput(input.getDisplayName(), views, isHere)
                            + ". " + (views.workersAgree() ? "Put it on a shared file system, or " + REMOTE : MOUNT)
                            + (isHere ? ", or add --upload to send this host's files with the job." : "."),
                    null);
        }
        return false;
    }

    private JobSubmission upload(JobSubmission submission, List<Integer> indexes) {
        JobRequest.Builder request = submission.request().toBuilder();
        Map<String, byte[]> artifacts = new LinkedHashMap<>(submission.artifacts());
        InputUpload upload = new InputUpload();
        String name = "";
        try {
            for (int index : indexes) {
                InputPath.Builder input = request.getInputsBuilder(index);
                name = input.getDisplayName();
                input.setPath(upload.add(input.getPath(), name));
            }
            for (byte[] artifact : upload.write()) {
                String digest = JobSubmission.digest(artifact);
                request.addArtifacts(digest);
                artifacts.put(digest, artifact);
            }
            JobRequests.changeWorkerOptions(request, options -> options.setUploadArtifacts(InputUpload.ARTIFACTS));
        } catch (StorageException e) {
            throw new PathMismatchException(
                    "Cannot upload the input " + name + " from this host (" + HostName.local() + ")"
                            + (job.uploadsInputs()
                                    ? ". "
                                    : ", and the workers do not have it (" + String.join(", ", survey.responsive())
                                            + "). ")
                            + e.getMessage(),
                    e);
        }
        notices.accept("uploading " + (indexes.size() == 1 ? name : indexes.size() + " inputs") + " (" + upload.bytes()
                + " bytes) with the job" + (job.uploadsInputs() ? "" : ": only this host has the files"));
        return new JobSubmission(request.build(), artifacts, submission.resultTypes());
    }
}
