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
import dev.jangada.protocol.v1.SharedDirectory;
import dev.jangada.storage.HostName;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fingerprint.DirectoryFingerprint;
import dev.jangada.storage.fingerprint.InputFingerprint;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.upload.InputUpload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the local paths of a job refer to the same files on the client and on the workers that will run it.
 *
 * <p>Before submission, it uploads inputs that only the client has and records which directories the paths mean. If
 * hosts disagree, it chooses the workers that have these directories, or rejects the job if that is unclear. After the
 * job succeeds, it checks that the output is visible on the client. Call {@link #prepare} once; after that, the object
 * is thread-safe.
 */
public final class SharedPathCheck {
    private static final String MOUNT =
            "Mount one shared file system at the same path on all workers, or drain the workers that lack it";
    private static final String REMOTE =
            "add --remote-paths if you mean the workers' storage, which this host does not mount";

    /** Further inputs are compared only with those of the planner. */
    private static final int MAX_RECORDED_INPUTS = 7;

    private final Function<QueryStorageRequest, QueryStorageResponse> leader;
    private final JobSettings job;
    private final Consumer<String> notices;
    private final PathComparison survey;
    private volatile @Nullable ExpectedOutput expected;

    /** An output that must appear on this host, and its state before the job. */
    private record ExpectedOutput(String path, DirectoryFingerprint before) {}

    /**
     * Creates a check without contacting the cluster.
     *
     * @param notices receives messages for the user about uploads and about outputs that this host will not see
     */
    public SharedPathCheck(MasterClient masters, Job job, Consumer<String> notices) {
        this(PathComparison.leaderOf(masters), job, notices);
    }

    SharedPathCheck(Function<QueryStorageRequest, QueryStorageResponse> leader, Job job, Consumer<String> notices) {
        this.leader = leader;
        this.job = JobSettings.of(job);
        this.notices = notices;
        this.survey = new PathComparison(leader);
    }

    /**
     * Checks an output or data set before the workers remove it. The client does not need to see it, but must not have
     * a different directory at that path.
     *
     * @return the request, extended with its shared directory
     * @throws PathMismatchException if the workers might remove something other than what the user means
     */
    public static JobRequest checkRemoval(MasterClient masters, JobRequest removal) {
        OutputTarget location = removal.getOutput();
        String directory = JobRequests.location(location);
        if (!Storages.isLocal(directory)) {
            return removal;
        }
        PathComparison survey = new PathComparison(PathComparison.leaderOf(masters));
        HostViews<DirectoryFingerprint> views = survey.choose(survey.directory(directory), true);
        boolean hasOwn = views.here().exists();
        if (views.isStable() && !(hasOwn ? views.allAgree() : views.workersAgree())) {
            throw new PathMismatchException(
                    "Nothing was removed, because " + JobRequests.describe(location)
                            + " is not on shared storage: " + describe(views, hasOwn, directory)
                            + ". Remove it on the host that has it.",
                    null);
        }
        return withDirectories(removal, survey, false);
    }

    /**
     * Adds the directories that identify the file systems of a request's local paths. A path is identified by its
     * parent, which outlasts a replacement of the path itself. An input that is a mount point identifies itself.
     *
     * @param isOutputHere whether the client's directory is meant if no worker answers
     */
    private static JobRequest withDirectories(JobRequest request, PathComparison survey, boolean isOutputHere) {
        JobRequest.Builder checked = request.toBuilder().addAllWorkersWithoutPaths(survey.rejectedIds());
        String output = localPath(JobRequests.location(request.getOutput()));
        List<String> paths = Stream.concat(
                        Stream.of(output),
                        request.getInputsList().stream().map(input -> localPath(JobRequests.location(input))))
                .filter(path -> path.startsWith("/"))
                .distinct()
                .limit(1 + MAX_RECORDED_INPUTS)
                .flatMap(path -> Stream.of(ancestor(path, 1), path))
                .toList();
        List<HostViews<DirectoryFingerprint>> views = paths.isEmpty() ? List.of() : survey.directories(paths);
        Set<SharedDirectory> found = new LinkedHashSet<>();
        for (int i = 0; i < paths.size(); i += 2) {
            boolean isWritten = paths.get(i + 1).equals(output);
            Optional<SharedDirectory> parent = shared(paths.get(i), views.get(i), isWritten, isWritten && isOutputHere);
            (parent.isPresent() || isWritten ? parent : shared(paths.get(i + 1), views.get(i + 1), false, false))
                    .ifPresent(found::add);
        }
        return checked.addAllDirectories(found).build();
    }

    private static Optional<SharedDirectory> shared(
            String path, HostViews<DirectoryFingerprint> views, boolean isWritten, boolean isHere) {
        DirectoryFingerprint here = views.here();
        DirectoryFingerprint view = views.workers().isEmpty() ? here : views.anyWorker();
        // Hosts may have equal copies of a small input, each in its own directory.
        boolean isCopy = !isWritten && here.exists() && !here.isEmpty() && !here.hasSameInode(view);
        boolean isKnown = views.workers().isEmpty()
                ? isHere && here.exists()
                : views.workers().values().stream().allMatch(view::hasSameInode);
        return !isKnown || isCopy
                ? Optional.empty()
                : Optional.of(SharedDirectory.newBuilder()
                        .setPath(ancestor(path, view.missingLevels()))
                        .setInode(view.inode())
                        .setWritten(isWritten)
                        .build());
    }

    /** Converts a file: URI to a path. Returns other locations unchanged. */
    private static String localPath(String location) {
        try {
            return location.matches("(?is)file:.*")
                    ? Storages.localPath(location).toString()
                    : location;
        } catch (StorageException e) {
            return location; // Planning the job reports the error.
        }
    }

    private static String ancestor(String path, int levels) {
        String parent = path.replaceFirst("/+[^/]+/*$", "");
        return levels == 0 || path.equals("/") ? path : ancestor(parent.isEmpty() ? "/" : parent, levels - 1);
    }

    private JobSubmission withDirectories(JobSubmission submission) {
        List<String> rejected = survey.rejectedIds();
        if (!rejected.isEmpty()) {
            notices.accept("the job avoids the workers that do not share its paths: " + String.join(", ", rejected)
                    + "; check their mounts");
        }
        boolean isOutputHere = submission.request().getOutput().hasFiles() && !job.hasRemotePaths();
        return new JobSubmission(
                withDirectories(submission.request(), survey, isOutputHere),
                submission.artifacts(),
                submission.resultTypes());
    }

    /**
     * Checks the job's paths.
     *
     * @return the submission, extended with its shared directories and any uploaded inputs
     * @throws PathMismatchException if hosts disagree, or an input that only the client has cannot be uploaded
     * @throws NoLeaderException if no leader is found in time
     */
    public JobSubmission prepare(JobSubmission submission) {
        JobRequest request = submission.request();
        OutputTarget output = request.getOutput();
        // Inputs come first, because they show most clearly which workers have a mount.
        List<Integer> uploads = inputsToUpload(request);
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
        return withDirectories(uploads.isEmpty() ? submission : upload(submission, uploads));
    }

    /**
     * Checks the paths of a job that cannot upload its inputs, and whose client reads its output.
     *
     * @return the submission, extended with its shared directories
     * @throws PathMismatchException unless this host and some workers see the same files
     */
    public JobSubmission requireShared(JobSubmission submission) {
        String remedy = ". Use HDFS, S3, or a file system that this host and all workers mount at the same path.";
        JobRequest request = submission.request();
        List<String> inputs = request.getInputsList().stream()
                .map(JobRequests::location)
                .filter(Storages::isLocal)
                .toList();
        List<HostViews<InputFingerprint>> views = survey.inputs(inputs);
        survey.refusal().ifPresent(why -> {
            throw new PathMismatchException(why, null);
        });
        for (int i = 0; i < inputs.size(); i++) {
            if (views.get(i).isStable() && !survey.choose(views.get(i)).allAgree()) {
                throw new PathMismatchException(describeInput(inputs.get(i), views.get(i), true) + remedy, null);
            }
        }
        String output = JobRequests.location(request.getOutput());
        if (request.hasOutput() && Storages.isLocal(output)) {
            String parent = String.valueOf(Path.of(output).getParent());
            HostViews<DirectoryFingerprint> seen = survey.directory(parent);
            if (!survey.choose(seen, false).allAgree() && seen.isStable()) {
                throw new PathMismatchException(
                        "The output " + output + " is not on shared storage: " + describe(seen, true, parent) + remedy,
                        null);
            }
        }
        return withDirectories(submission);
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
        HostViews<DirectoryFingerprint> views = survey.choose(survey.directory(directory), true);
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
        HostViews<DirectoryFingerprint> views = survey.choose(survey.directory(parent), true);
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
        HostViews<DirectoryFingerprint> all = survey.directory(parent);
        HostViews<DirectoryFingerprint> views = survey.choose(all, job.hasRemotePaths());
        String given = job.outputPath().orElse(output);
        // A relative path always refers to this host. An absolute path may be on storage that only workers mount.
        boolean isRelative = !given.startsWith("/") && !given.equals(output);
        int missingOnWorkers = views.workers().isEmpty() ? 0 : views.anyWorker().missingLevels();
        boolean isRemote = job.hasRemotePaths()
                || (!isRelative && missingOnWorkers < views.here().missingLevels());
        if (views.isStable() && !(isRemote ? views.workersAgree() : views.allAgree())) {
            throw new PathMismatchException(
                    "The output " + given + " is not on shared storage: " + describe(all, !isRemote, parent) + ". "
                            + (all.workersAgree()
                                    ? "Choose an output on a file system that this host shares with the"
                                            + " workers, or write"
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
        HostViews<DirectoryFingerprint> views = new PathComparison(this::askIfLeaderExists).directory(output.path);
        // If all hosts agree, the submission was a repeat, or the output has been removed since.
        if (views.workers().isEmpty() ? !views.here().exists() : views.isStable() && !views.allAgree()) {
            throw new PathMismatchException(
                    "The job has published its output, but not on this host: " + describe(views, true, output.path)
                            + ". Copy it from the worker's host. Next time choose an output on a shared file"
                            + " system, or "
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

    private boolean needsUpload(InputPath input, HostViews<InputFingerprint> all) {
        HostViews<InputFingerprint> views = survey.choose(all);
        if (views.allAgree()) {
            return false;
        }
        boolean isHere = views.here().files() > 0 && !job.hasRemotePaths();
        if (isHere && views.workers().values().stream().allMatch(view -> view.files() <= 0)) {
            return true;
        }
        if (views.isStable() && (isHere || !views.workersAgree())) {
            throw new PathMismatchException(
                    describeInput(input.getDisplayName(), all, isHere)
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
                            + (job.uploadsInputs() || survey.refusal().isPresent()
                                    ? ". "
                                    : ", and the workers do not have it (" + String.join(", ", survey.responsive())
                                            + "). ")
                            + e.getMessage()
                            + survey.refusal().map(" "::concat).orElse(""),
                    e);
        }
        String why = survey.refusal().isPresent()
                ? ": you have no grant to read the files on the workers"
                : ": only this host has the files";
        notices.accept("uploading " + (indexes.size() == 1 ? name : indexes.size() + " inputs") + " (" + upload.bytes()
                + " bytes) with the job" + (job.uploadsInputs() ? "" : why));
        return new JobSubmission(request.build(), artifacts, submission.resultTypes());
    }
}
