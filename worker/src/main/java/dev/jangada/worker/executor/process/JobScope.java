package dev.jangada.worker.executor.process;

import dev.jangada.common.ExternalTable;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.storage.CacheFiles;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.external.ExternalProvider;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.upload.UploadedFiles;
import dev.jangada.worker.access.Confinement;
import dev.jangada.worker.access.InputTargets;
import dev.jangada.worker.access.PathRights;
import dev.jangada.worker.executor.process.MountTable.Kind;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.job.JobCache;
import dev.jangada.worker.job.JobLoader;
import dev.jangada.worker.job.JobOutput;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.PackedEnvironments;
import dev.jangada.worker.local.SandboxDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The paths to which the sandbox confines the code of one job: its inputs, the part of its staging directory that
 * attempts write, installed programs, and what the operator allows. They come from the request and the storage, and
 * never from the job's code. Used for one executor, by one thread.
 */
final class JobScope {
    /** Bubblewrap reads the whole mount table for each mount, so its start takes quadratic time. */
    private static final int MAX_INPUT_MOUNTS = 256;

    /** The file of the name servers is often a link into /run. */
    private static final List<String> SYSTEM = List.of(
            "/usr",
            "/bin",
            "/sbin",
            "/lib",
            "/lib32",
            "/lib64",
            "/etc",
            "/opt",
            "/sys",
            "/nix/store",
            "/etc/resolv.conf");

    /** The rest of a virtual environment or an installation, beside its directory on the PATH. */
    private static final List<String> BESIDE_PROGRAMS =
            List.of("lib", "lib64", "libexec", "versions", "pyvenv.cfg", "etc/hadoop", "share/hadoop");

    /** The variables that name programs, libraries and their settings. */
    private static final Pattern PATH_VARIABLE = Pattern.compile(".*PATH|.+_HOME|HADOOP_CONF_DIR|KRB5.*");

    /**
     * A job could reach services through the sockets in these directories, even if they are read-only. In a staging
     * directory, another job could replace the input with a link to them after the check.
     */
    private static final Pattern NO_INPUT =
            Pattern.compile("(?s)/|/(proc|run(?!/media/)|dev(?!/shm/))(/.*)?|.*/\\.[^/]+\\.jangada-.*");

    private final MountTable table = new MountTable();
    private final List<Path> hidden;
    private final Storage.Access access;
    private final Optional<PathRights> rights;
    private Optional<Path> cache = Optional.empty();

    private JobScope(List<Path> hidden, Storage.Access access, Optional<PathRights> rights) {
        this.rights = rights;
        this.hidden = hidden;
        this.access = access;
    }

    /**
     * Returns whether a job is confined. A removal is not, because it runs no user code. Neither is a built-in job,
     * unless grants restrict it: a link that appears after the check of its inputs must lead nowhere. Only the worker
     * may ask the catalog of an external table.
     */
    static boolean confines(Sandbox sandbox, JobRequest request, boolean isRestricted) {
        return sandbox.isEnabled()
                && (isRestricted
                        || !JobLoader.isBuiltIn(request)
                        || !JobRequests.externalTables(request).isEmpty())
                && !request.getProgram().hasRemoval();
    }

    /**
     * Checks a job's paths and prepares its output, in the worker's process. The worker later publishes there with its
     * own permissions, so the output must not be among the files that the sandbox protects.
     */
    static void prepare(JobRuntime job, Sandbox sandbox) throws IOException {
        for (String direct : JobRequests.workerOptions(job.request()).getDirectOutputsList()) {
            if (!isAllowed(direct, sandbox)) {
                throw StorageException.permanent("The job's own committer writes to " + direct
                        + ", but in the sandbox a job can write only to its staging directory; use FileOutputCommitter,"
                        + " or ask the operator to start the workers with --allow-write for a directory above it.");
            }
        }
        String output = job.output().partsDirectory();
        if (isLocal(output)) {
            Path real = LocalPaths.canonical(Storages.localPath(output));
            for (Path path : guarded(sandbox, job.context())) {
                // A runtime job may add files to the subdirectories of an existing output directory.
                if (real.startsWith(path) || (JobLoader.isRuntimeJob(job.request()) && path.startsWith(real))) {
                    throw StorageException.permanent("The output " + output + " overlaps " + path
                            + ", which the sandbox protects from jobs; choose another.");
                }
            }
        }
        job.output().prepareFromRequest(job.paths().storage());
    }

    private static boolean isAllowed(String path, Sandbox sandbox) throws IOException {
        for (String allowed : sandbox.allowed().writes()) {
            if (comparable(path).startsWith(comparable(allowed))) {
                return true;
            }
        }
        return !isLocal(path) && !comparable(path).startsWith("s3:"); // The sandbox does not restrict other storages.
    }

    private static String comparable(String path) throws IOException {
        String plain =
                isLocal(path) ? LocalPaths.canonical(Storages.localPath(path)).toString() : path;
        return plain.replaceFirst("^s3a:", "s3:").replaceFirst("/*$", "/");
    }

    private static boolean isLocal(String path) {
        return !path.isEmpty() && Storages.isLocal(path) && !UploadedFiles.isUploaded(path);
    }

    private static List<Path> hidden(Sandbox sandbox, ExecutorContext context) {
        List<Path> hidden = new ArrayList<>(sandbox.hidden());
        hidden.add(Sandbox.real(context.directory()));
        Stream.concat(
                        context.disks().stream(),
                        Stream.of(Path.of(context.memory().directory())))
                .filter(Path::isAbsolute)
                .forEach(own -> hidden.add(Sandbox.real(own.resolve("..")))); // It also holds those of other workers.
        return hidden;
    }

    /**
     * Returns the scope of a job, from the files that exist now. Blocks on the storage.
     *
     * @throws StorageException if an input leads to a path that no job may read
     */
    static JobScope of(JobDescription step, Sandbox sandbox, ExecutorContext context) throws IOException {
        JobRequest request = step.getRequest();
        List<String> inputs = Stream.concat(
                        request.getInputsList().stream().map(JobRequests::location),
                        JobRequests.workerOptions(request).getSideInputsList().stream())
                .toList();
        JobOutput output = new JobOutput(request, JobRuntime.identity(step), name -> Optional.empty());
        Storage.Access ofTables = ofExternalTables(inputs);
        Storage.Access granted = output.attemptAccess().plus(sandbox.allowed()).plus(ofTables);
        Optional<String> results = JobCache.of(request)
                .map(JobCache::directory)
                .filter(directory -> prepareCache(directory, sandbox, context));
        granted = granted.plus(new Storage.Access(List.of(), results.stream().toList(), List.of()));
        Storage.Access access = granted.plus(new Storage.Access(inputs, List.of(), List.of()));
        Optional<PathRights> rights =
                Optional.of(step.getRights()).filter(any -> step.hasRights()).map(PathRights::new);
        if (rights.isPresent()) {
            rights.get().checkInputRoots(request);
        }
        if (Confinement.isRequiredBy(step)) {
            access = access.within(Stream.concat(rights.orElseThrow().readable().stream(), granted.reads().stream())
                    .toList());
        }
        JobScope scope = new JobScope(hidden(sandbox, context), access, rights);
        for (String input : inputs) {
            if (isLocal(input)) {
                scope.addInput(input);
            }
        }
        for (Path directory : scope.table.widen(MAX_INPUT_MOUNTS)) {
            scope.checkInput("list, which has more than " + MAX_INPUT_MOUNTS + " separate paths,", directory);
        }
        for (String directory : ofTables.reads()) {
            if (isLocal(directory)) {
                scope.checkVisible(directory, LocalPaths.canonical(Storages.localPath(directory)));
            }
        }
        scope.add(granted.reads(), Kind.READ);
        scope.add(granted.writes(), Kind.WRITE);
        scope.add(List.of(output.partsDirectory()), Kind.DIRECTORY);
        scope.cache = PackedEnvironments.directory(Sandbox.real(context.directory()), request);
        if (scope.cache.isPresent()) {
            scope.table.add(Files.createDirectories(scope.cache.get()), Kind.WRITE);
        }
        return scope;
    }

    /** A grant on a table covers the directories in which its catalog says that it is. */
    private static Storage.Access ofExternalTables(List<String> inputs) throws StorageException {
        List<String> directories = new ArrayList<>();
        for (String input : inputs) {
            if (ExternalTable.isExternal(input)) {
                directories.addAll(ExternalProvider.of(input).directoriesOf(input));
            }
        }
        return new Storage.Access(directories, List.of(), List.of());
    }

    /**
     * Creates the user's part of a cache, and returns whether the job may use it. The job chooses the parent, so the
     * directory must not be one that a job could have put there, or lie where it would show or change protected files.
     */
    private static boolean prepareCache(String directory, Sandbox sandbox, ExecutorContext context) {
        try {
            if (!isLocal(directory)) {
                return !isInCache(directory.substring(0, directory.lastIndexOf('/')));
            }
            Path named = Storages.localPath(directory);
            Path parent = LocalPaths.canonical(Objects.requireNonNull(named.getParent()));
            Path real = parent.resolve(Objects.requireNonNull(named.getFileName()));
            if (NO_INPUT.matcher(real.toString()).matches()
                    || isInCache(parent.toString())
                    || guarded(sandbox, context).stream().anyMatch(real::startsWith)) {
                return false;
            }
            Storages.byPath().cache(real.toString(), true); // It refuses a link, and the directory of a stranger.
            return true;
        } catch (IOException e) {
            return false; // The job runs without the cache, and warns that it cannot write there.
        }
    }

    private static boolean isInCache(String path) {
        return Stream.of(path.split("/")).anyMatch(CacheFiles::isReserved);
    }

    /** Returns the paths that no job may change. */
    private static List<Path> guarded(Sandbox sandbox, ExecutorContext context) {
        List<Path> guarded = hidden(sandbox, context);
        Sandbox.ownCode().forEach(code -> guarded.add(Sandbox.real(code)));
        return guarded;
    }

    private void add(List<String> paths, Kind kind) throws IOException {
        for (String path : paths) {
            if (isLocal(path)) {
                table.add(Storages.localPath(path), kind);
            }
        }
    }

    /** Adds the files of an input, and the targets of the links among them. */
    private void addInput(String input) throws IOException {
        InputTargets.visit(input, path -> {
            Optional<Path> real = table.add(path, Kind.READ);
            if (real.isPresent()) {
                checkInput(input, real.get());
            }
            return real;
        });
    }

    private void checkInput(String input, Path real) throws StorageException {
        if (rights.isPresent()) {
            rights.get().checkTarget(input, real);
        }
        checkVisible(input, real);
    }

    private void checkVisible(String input, Path real) throws StorageException {
        if (NO_INPUT.matcher(real.toString()).matches() || hidden.stream().anyMatch(real::startsWith)) {
            throw StorageException.permanent("The input " + input + " leads to " + real
                    + ", which the sandbox hides from jobs; choose another.");
        }
    }

    /** Returns the locations in all storages that the job may use. */
    Storage.Access access() {
        return access;
    }

    /** Returns whether the job has the code of a user who is not trusted. */
    boolean isUntrusted() {
        return access.bounds().isPresent();
    }

    /** Returns the directory of the job's packed environment, if it has one. */
    Optional<Path> cache() {
        return cache;
    }

    /** Returns the bubblewrap options for an executor with this class path and environment. */
    List<String> mounts(SandboxDirectory own, String classPath, Map<String, String> environment) throws IOException {
        List<String> programs = new ArrayList<>(SYSTEM);
        Sandbox.ownCode().forEach(code -> programs.add(code.toAbsolutePath().toString()));
        programs.addAll(paths(classPath));
        environment.forEach(
                (name, value) -> programs.addAll(PATH_VARIABLE.matcher(name).matches() ? paths(value) : List.of()));
        for (String directory : paths(environment.getOrDefault("PATH", ""))) {
            BESIDE_PROGRAMS.forEach(name -> programs.add(directory + "/../" + name));
            // The interpreter of a virtual environment is a link into an installation of uv, pyenv or conda.
            Path python = Path.of(directory, "python3");
            if (Files.isSymbolicLink(python) && Files.exists(python)) {
                programs.add(python.toString());
                programs.add(python.toRealPath().resolveSibling("../lib").toString());
            }
        }
        programs.add(System.getProperty("user.home") + "/.local/lib"); // The packages of pip install --user.
        if (!isUntrusted()) {
            programs.add("/tmp/krb5cc_" + Files.getAttribute(own.jars(), "unix:uid")); // The Kerberos ticket for HDFS.
        }
        add(programs, Kind.READ);
        table.add(own.jars(), Kind.READ);
        table.add(own.writable(), Kind.WRITE);
        for (Path root : own.otherRoots()) {
            table.add(root, Kind.WRITE);
        }
        return Stream.concat(
                        table.options().stream(),
                        Stream.of("--chdir", own.temporary().toString()))
                .toList();
    }

    /** Returns the absolute paths in a search path. An entry that ends with an asterisk stands for its directory. */
    private static List<String> paths(String searchPath) {
        return Stream.of(searchPath.split(":"))
                .filter(entry -> entry.startsWith("/"))
                .map(entry -> entry.replaceFirst("\\*$", ""))
                .toList();
    }
}
