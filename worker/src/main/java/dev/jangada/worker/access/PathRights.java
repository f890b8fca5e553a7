package dev.jangada.worker.access;

import dev.jangada.common.DataSetNames;
import dev.jangada.common.ExternalTable;
import dev.jangada.data.DataSetAddress;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.Rights;
import dev.jangada.protocol.v1.WorkerOptions;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.support.GlobPattern;
import dev.jangada.storage.upload.InputUpload;
import dev.jangada.storage.upload.UploadedFiles;
import dev.jangada.worker.job.JobCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which paths one user may read and write: those that they own, and those that were granted. Every route to the
 * storage asks here. It compares resolved paths, and a refusal is the same whether or not the path exists. Its methods
 * block on the storage. Owned by one thread.
 */
public final class PathRights {
    /** A running job can replace a file in its staging directory with a link after any check. */
    private static final Pattern STAGING = Pattern.compile("/\\.[^/]+" + Pattern.quote(PartNames.STAGING_MARK));

    private static final Pattern UPWARD_STEP = Pattern.compile("(^|/)\\.\\.(/|$)");
    private static final Pattern RESULT = Pattern.compile("_results/[0-9a-f]{32}/");

    private final Rights rights;
    private final Ownership ownership;
    private final Optional<String> warehouse;
    private final List<String> writable;

    /** The granted locations, and then the outputs and data sets that have turned out to be the user's. */
    private final List<String> readable;

    public PathRights(Rights rights) {
        this.rights = rights;
        this.ownership = new Ownership(rights.getPrincipal());
        this.warehouse = Optional.of(rights.getWarehouse())
                .filter(path -> !path.isEmpty())
                .flatMap(Locations::resolve);
        this.writable = resolved(rights.getWritesList());
        this.readable = new ArrayList<>(resolved(rights.getReadsList()));
    }

    /** Follows the links in grants, except where the user could have made one. */
    private List<String> resolved(List<String> grants) {
        return grants.stream()
                .map(Locations::withSlash)
                .flatMap(grant -> {
                    String top = rights.getWritesList().stream()
                            .map(Locations::withSlash)
                            .filter(grant::startsWith)
                            .min(Comparator.comparingInt(String::length))
                            .orElse(grant);
                    return Locations.resolve(top).map(real -> real + grant.substring(top.length())).stream();
                })
                .toList();
    }

    /** Returns the locations that the user is so far known to be allowed to read as a whole. */
    public List<String> readable() {
        return List.copyOf(readable);
    }

    /** Checks all paths that a job reads or writes. */
    public void check(JobRequest request) throws IOException {
        checkInputRoots(request);
        for (String input : inputs(request)) {
            checkLinks(input);
        }
        checkOutput(request.getOutput());
        String staging = JobRequests.workerOptions(request).getStaging();
        require(staging.isEmpty() || isWarehouse(staging) || isGrantedForWriting(staging), "write", staging);
        for (String direct : JobRequests.workerOptions(request).getDirectOutputsList()) {
            require(mayWrite(direct), "write", direct);
        }
        Optional<JobCache> cache = JobCache.of(request);
        if (cache.isPresent()) {
            require(
                    isGrantedForWriting(cache.get().directory()),
                    "write",
                    JobRequests.workerOptions(request).getCache());
        }
    }

    /** Checks the inputs of a job as it names them. {@link #checkTarget} must follow for what they lead to. */
    public void checkInputRoots(JobRequest request) throws StorageException {
        for (InputPath input : request.getInputsList()) {
            if (input.hasDataSet()) {
                checkDataSet(input.getDataSet());
            }
        }
        for (String input : inputs(request)) {
            require(mayReadRoot(input), "read", input);
        }
    }

    private static List<String> inputs(JobRequest request) {
        WorkerOptions options = JobRequests.workerOptions(request);
        boolean hasUploads = options.getUploadArtifacts() == InputUpload.ARTIFACTS;
        return Stream.of(
                        request.getInputsList().stream().map(JobRequests::location),
                        options.getSideInputsList().stream(),
                        Stream.of(options.getEnvironment()).filter(path -> !path.isEmpty()))
                .flatMap(paths -> paths)
                .filter(path -> !(hasUploads && UploadedFiles.isUploaded(path)))
                .toList();
    }

    /** Checks a file, a directory or a glob, and the links below it. */
    public void checkRead(String input) throws IOException {
        require(mayReadRoot(input), "read", input);
        checkLinks(input);
    }

    private void checkLinks(String input) throws IOException {
        if (Storages.isLocal(input)) {
            InputTargets.visit(input, path -> {
                Optional<Path> real = Files.exists(path) ? Optional.of(path.toRealPath()) : Optional.empty();
                if (real.isPresent()) {
                    checkTarget(input, real.get());
                }
                return real;
            });
        }
    }

    /** Checks a real path to which a permitted input leads. */
    public void checkTarget(String input, Path real) throws StorageException {
        if (!mayRead(Locations.of(real))) {
            throw refusal("may not read what the input " + input + " leads to", "read", "PATH");
        }
    }

    /** A glob needs the whole directory before its first wildcard, or its matches would show what else is there. */
    private boolean mayReadRoot(String input) throws StorageException {
        if (ExternalTable.isExternal(input)) {
            return isGrantedForReading(input);
        }
        String base = GlobPattern.base(input);
        if (STAGING.matcher(input).find()
                || UPWARD_STEP.matcher(input.substring(base.length())).find()) {
            return false;
        }
        boolean isName = !base.equals(input) && Storages.isLocal(input) && Files.exists(Storages.localPath(input));
        Optional<String> root = Locations.resolve(isName ? input : base);
        return root.isPresent() && mayRead(root.get());
    }

    private boolean mayRead(String resolved) throws StorageException {
        return !STAGING.matcher(resolved).find() && (isBelow(resolved, readable) || isInOwnOutput(resolved));
    }

    private boolean isInOwnOutput(String resolved) throws StorageException {
        Optional<String> output = mayAskForOwner(resolved) ? ownership.outputAround(resolved) : Optional.empty();
        output.filter(root -> !readable.contains(root)).ifPresent(readable::add);
        return output.isPresent();
    }

    /** The worker must not show its identity to any server that a user names. */
    private boolean mayAskForOwner(String resolved) {
        String store = Locations.storeOf(resolved);
        return !ExternalTable.isExternal(resolved)
                && (store.equals("/")
                        || store.startsWith("s3://")
                        || known().map(Locations::storeOf).anyMatch(store::equals));
    }

    private Stream<String> known() {
        return Stream.of(readable.stream(), writable.stream(), warehouse.stream())
                .flatMap(roots -> roots);
    }

    private static boolean isBelow(String resolved, List<String> roots) {
        return roots.stream().anyMatch(resolved::startsWith);
    }

    /** Checks that the user may read a data set. The names in the masters' warehouse are no secret. */
    public void checkDataSet(DataSetRef dataSet) throws StorageException {
        if (!mayRead(dataSet)) {
            if (isInWarehouse(dataSet)) {
                var unused = address(dataSet).open(Storages.byPath()).snapshot(); // It throws if there is none.
            }
            String name =
                    isInWarehouse(dataSet) ? DataSetNames.PREFIX + dataSet.getName() : JobRequests.location(dataSet);
            require(false, "read", name);
        }
    }

    /** Returns whether the user may read a data set. */
    public boolean mayRead(DataSetRef dataSet) throws StorageException {
        Optional<String> directory = Locations.resolve(JobRequests.location(dataSet));
        return directory.isPresent() && (mayRead(directory.get()) || owns(dataSet, directory.get()));
    }

    private boolean owns(DataSetRef dataSet, String directory) throws StorageException {
        boolean isOwn = DataSetNames.isName(dataSet.getName())
                && mayAskForOwner(directory)
                && ownership.hasDataSet(address(dataSet), !isInWarehouse(dataSet));
        if (isOwn) {
            readable.add(directory);
        }
        return isOwn;
    }

    private static DataSetAddress address(DataSetRef dataSet) {
        return new DataSetAddress(dataSet.getWarehouse(), dataSet.getName());
    }

    /** Returns whether a data set is in the masters' warehouse. */
    public boolean isInWarehouse(DataSetRef dataSet) {
        return DataSetNames.isName(dataSet.getName()) && isWarehouse(dataSet.getWarehouse());
    }

    /** Returns whether a location is the masters' warehouse. */
    public boolean isWarehouse(String location) {
        return warehouse.isPresent() && warehouse.equals(Locations.resolve(location));
    }

    /** Checks the place of an output. Whether the user may replace what is there follows from its owner, later. */
    public void checkOutput(OutputTarget output) throws StorageException {
        String location = JobRequests.location(output);
        Optional<String> resolved = Locations.resolve(location);
        boolean isAllowed = switch (output.getOutputCase()) {
            case OUTPUT_NOT_SET -> true;
            case FILES -> mayWrite(location);
            case RESULT -> resolved.filter(this::isResult).isPresent() || mayWrite(location);
            case DATA_SET ->
                isInWarehouse(output.getDataSet().getTarget())
                        || mayWrite(location)
                        || (resolved.isPresent() && owns(output.getDataSet().getTarget(), resolved.get()));
        };
        require(isAllowed, "write", location);
    }

    private boolean isResult(String resolved) {
        return warehouse
                .filter(resolved::startsWith)
                .filter(root ->
                        RESULT.matcher(resolved.substring(root.length())).matches())
                .isPresent();
    }

    /**
     * Checks the output of a job that may add files to an existing directory, as a Hadoop job can. It could otherwise
     * put a manifest or a version among the files of others, and so become their owner.
     */
    public void checkAddingTo(String output) throws StorageException {
        boolean hasFiles = Locations.unlessDenied(
                        () -> Storages.byPath().list(output).stream().findFirst())
                .isPresent();
        if (hasFiles && !mayReadRoot(output)) {
            throw refusal("may not add files to the existing directory " + output, "read", output);
        }
    }

    /** Returns whether the user may create or change an output at a location. */
    public boolean mayWrite(String location) throws StorageException {
        Optional<String> resolved = Locations.resolve(location);
        return isGrantedForWriting(location)
                || (resolved.isPresent() && !STAGING.matcher(location).find() && isInOwnOutput(resolved.get()));
    }

    /** Returns whether a grant lets the user read a location. It does not look for an owner. */
    public boolean isGrantedForReading(String location) {
        return Locations.resolve(location)
                .filter(resolved -> isBelow(resolved, readable))
                .isPresent();
    }

    private boolean isGrantedForWriting(String location) {
        return !STAGING.matcher(location).find()
                && Locations.resolve(location)
                        .filter(resolved -> isBelow(resolved, writable))
                        .isPresent();
    }

    /** Returns whether the user may know that a directory exists: they may use it, or something below it. */
    public boolean maySee(String directory) throws StorageException {
        Optional<String> resolved = Locations.resolve(directory);
        return resolved.isPresent()
                && (resolved.get().equals("/")
                        || known().anyMatch(root -> root.startsWith(resolved.get())
                                || resolved.get().startsWith(root))
                        || isInOwnOutput(resolved.get()));
    }

    private void require(boolean isAllowed, String right, String location) throws StorageException {
        if (!isAllowed) {
            String named = ExternalTable.isExternal(location) ? ExternalTable.tableOf(location) : location;
            throw refusal("may not " + right + " " + named, right, GlobPattern.base(named));
        }
    }

    private StorageException refusal(String what, String right, String location) {
        String user = userOf(rights);
        return StorageException.permanent("The user " + user + " " + what
                + ": users read and write only what they own or were granted. Ask an operator to run 'jangada access"
                + " grant " + user + " " + right + " " + location + "'. If all users trust each"
                + " other, an operator runs 'jangada access grant everyone all'.");
    }

    static String userOf(Rights rights) {
        return rights.getPrincipal().replaceFirst("@.*", "");
    }
}
