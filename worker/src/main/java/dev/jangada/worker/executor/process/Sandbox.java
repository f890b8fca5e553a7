package dev.jangada.worker.executor.process;

import dev.jangada.storage.Storage;
import dev.jangada.storage.routing.Storages;
import dev.jangada.worker.local.SandboxDirectory;
import dev.jangada.worker.local.WorkerDirectory;
import dev.jangada.worker.local.WorkerMarker;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Isolates executors with bubblewrap. It hides the worker's key, other configured directories, other jobs' files, and
 * all other processes. An executor of built-in jobs sees everything else as the worker does. An executor of user code
 * runs in a second sandbox inside this one, which has only the paths of its {@link JobScope}. Its mounts are resolved
 * in the first, so no link can lead them to a hidden path. Thread-safe.
 */
public final class Sandbox {

    /** No sandbox, because none was requested. */
    public static final Sandbox NONE = none("start it without --sandbox none or --executor in-process");

    private static final long TRIAL_SECONDS = 20;

    private final Function<View, List<String>> wrapper;
    private final String warning;
    private final boolean isEnabled;
    private final List<Path> hidden;
    private final Storage.Access allowed;

    /**
     * The part of a worker's files that one executor sees.
     *
     * @param hidden directories that it can traverse but not list
     * @param mounts the bubblewrap options for the paths that it sees inside them
     * @param inner the bubblewrap options of the second sandbox; empty if there is none
     */
    private record View(List<Path> hidden, List<String> mounts, List<String> inner) {
        static final View ALL = new View(List.of(), List.of(), List.of());
        static final View TRIAL = new View(List.of(), List.of(), List.of("--ro-bind", "/", "/", "--dev", "/dev"));

        static View of(SandboxDirectory own, List<String> inner, Optional<Path> cache) {
            List<String> mounts = new ArrayList<>(bind("--bind", own.writable()));
            // A path on a broken disk cannot be mounted, and a job cannot reach it either.
            own.otherRoots().stream().filter(Files::isDirectory).forEach(root -> mounts.addAll(bind("--bind", root)));
            cache.ifPresent(path -> mounts.addAll(bind("--bind", path)));
            mounts.addAll(bind("--ro-bind", own.jars()));
            mounts.addAll(bind("--ro-bind", own.warmUpSignals()));
            mounts.addAll(bind(
                    // Needed to reject outputs in this directory.
                    "--ro-bind-try", own.worker().resolve(WorkerMarker.FILE)));
            if (inner.isEmpty()) {
                mounts.addAll(List.of(
                        "--bind",
                        own.sharedCache().toString(),
                        own.writable().resolve(WorkerDirectory.CACHE).toString()));
            }
            return new View(
                    Stream.concat(
                                    Stream.of(own.worker()),
                                    own.directoriesOfAllWorkers().stream()
                                            .filter(Files::isDirectory)
                                            .map(Sandbox::real))
                            .toList(),
                    mounts,
                    inner);
        }
    }

    private Sandbox(
            Function<View, List<String>> wrapper,
            String warning,
            boolean isEnabled,
            List<Path> hidden,
            Storage.Access allowed) {
        this.hidden = hidden;
        this.allowed = allowed;
        this.isEnabled = isEnabled;
        this.wrapper = wrapper;
        this.warning = warning;
    }

    private static Sandbox none(String reason) {
        return new Sandbox(view -> List.of(), reason, false, List.of(), Storage.Access.NONE);
    }

    /**
     * Returns the command prefix that runs an executor in the sandbox, based on the files that exist now. It is empty
     * if there is no sandbox.
     */
    public List<String> wrapper() {
        return wrapper.apply(View.ALL);
    }

    /**
     * Returns the command prefix for an executor that sees only {@code own} and {@code cache} of the worker's directory
     * and memory. If there are {@code mounts}, it sees only those.
     */
    List<String> wrapper(SandboxDirectory own, List<String> mounts, Optional<Path> cache) {
        return wrapper.apply(View.of(own, mounts, cache));
    }

    /** Returns a copy in which every job may also read and write the given paths and S3 prefixes. */
    public Sandbox allowing(List<String> reads, List<String> writes) {
        return new Sandbox(wrapper, warning, isEnabled, hidden, new Storage.Access(reads, writes, List.of()));
    }

    /** Returns the device files of NVIDIA's driver that exist now. */
    public static List<String> gpuDevices() {
        File[] devices = new File("/dev").listFiles((in, name) -> name.startsWith("nvidia"));
        return Stream.ofNullable(devices).flatMap(Stream::of).map(File::getPath).toList();
    }

    /** Returns what the operator allows every job. */
    Storage.Access allowed() {
        return allowed;
    }

    /** Returns the real paths that no job can see. */
    List<Path> hidden() {
        return hidden;
    }

    /** Returns whether executors run in bubblewrap, even if there is a {@link #warning}. */
    public boolean isEnabled() {
        return isEnabled;
    }

    /**
     * Returns why there is no sandbox or how jobs could escape it, with the remedy. Returns an empty string if the
     * sandbox is sound.
     */
    public String warning() {
        return warning;
    }

    /**
     * Returns a sandbox that hides the given files and directories. If a trial run fails on this system, the result is
     * disabled and has a {@link #warning}.
     */
    public static Sandbox hiding(List<Path> named) {
        // Resolve links once, now, because a job could change them later.
        List<Path> keys = named.stream().map(Sandbox::real).toList();
        List<Path> hidden = Stream.concat(
                        keys.stream(),
                        Storages.providers().stream()
                                .flatMap(storage -> storage.credentialFiles().stream())
                                .map(Sandbox::real))
                .toList();
        Sandbox apart = tried((program, view) -> wrapper(program, hidden, view, true));
        // Containers mask parts of /proc, and Linux then refuses to mount a new one. The separate user namespace still
        // keeps jobs from the memory, environment and files of other processes.
        Sandbox sandbox =
                apart.warning.isEmpty() ? apart : tried((program, view) -> wrapper(program, hidden, view, false));
        String warning = keys.stream()
                .filter(path -> sandbox.warning.isEmpty() && Files.isWritable(path))
                .findFirst()
                .map(path -> "the worker may write to " + path
                        + ", and jobs can exploit that with symbolic links; make another user its owner, or"
                        + " mount it read-only")
                .orElse(sandbox.warning);
        return new Sandbox(sandbox.wrapper, warning, sandbox.isEnabled, hidden, Storage.Access.NONE);
    }

    /**
     * Returns a sandbox for a worker whose user also owns the other files of a local {@code cluster}. The worker can
     * write only to its {@code own} directory there, and sees only {@code ownKeys} among the {@code keys}. This is
     * needed because jobs can plant links where the worker writes, moves and deletes files. It can only read the
     * {@code secrets}, if they exist.
     */
    public static Sandbox aroundWorker(Path cluster, Path own, Path keys, Path ownKeys, Path secrets) {
        return tried((program, view) -> {
            List<String> words = new ArrayList<>(List.of(program.toString(), "--dev-bind", "/", "/"));
            for (Path code : ownCode()) {
                words.addAll(bind("--ro-bind", code));
            }
            words.addAll(bind("--ro-bind-try", secrets));
            words.addAll(bind("--ro-bind", cluster));
            words.addAll(bind("--bind", own));
            words.addAll(List.of("--tmpfs", real(keys).toString()));
            words.addAll(bind("--ro-bind", ownKeys));
            words.addAll(List.of("--remount-ro", real(keys).toString(), "--"));
            return words;
        });
    }

    private static List<String> bind(String how, Path path) {
        return List.of(how, real(path).toString(), real(path).toString());
    }

    static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path.toAbsolutePath(); // The path is missing or inaccessible.
        }
    }

    private static Sandbox tried(BiFunction<Path, View, List<String>> wrapping) {
        Optional<Path> program = Stream.of(
                        System.getenv().getOrDefault("PATH", "").split(":"))
                .map(directory -> Path.of(directory, "bwrap").toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst();
        if (program.isEmpty()) {
            return none("install bubblewrap (Linux only) and start the worker again");
        }
        try {
            Function<View, List<String>> wrapper = view -> wrapping.apply(program.get(), view);
            Process trial = new ProcessBuilder(Stream.concat(wrapper.apply(View.TRIAL).stream(), Stream.of("true"))
                            .toList())
                    .redirectErrorStream(true)
                    .start();
            if (!trial.waitFor(TRIAL_SECONDS, TimeUnit.SECONDS)) {
                trial.destroyForcibly();
                return none("bubblewrap hangs");
            }
            String said = new String(trial.getInputStream().readNBytes(120), StandardCharsets.UTF_8).strip();
            return trial.exitValue() == 0
                    ? new Sandbox(wrapper, "", true, List.of(), Storage.Access.NONE)
                    : none(SandboxRemedy.ofThisHost().describe(said));
        } catch (IOException e) {
            return none("bubblewrap can't be started (" + e + ")");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return none("the trial of bubblewrap was interrupted");
        }
    }

    /**
     * Does not use --die-with-parent, which kills the child when the starting thread ends. Executors exit when their
     * pipe closes.
     */
    private static List<String> wrapper(Path program, List<Path> hidden, View view, boolean hidesProcesses) {
        List<String> words = new ArrayList<>(List.of(program.toString(), "--unshare-user", "--new-session"));
        if (view.inner().isEmpty()) { // Root needs a capability to create the second sandbox.
            words.addAll(List.of("--cap-drop", "ALL"));
        }
        words.addAll(List.of("--dev-bind", "/", "/"));
        if (hidesProcesses) {
            words.addAll(List.of("--unshare-pid", "--proc", "/proc"));
        }
        if (System.getProperty("user.name").equals("root")) { // Root owns the disk devices.
            words.addAll(List.of("--dev", "/dev", "--bind-try", "/dev/shm", "/dev/shm"));
            gpuDevices().forEach(device -> words.addAll(List.of("--dev-bind-try", device, device)));
            words.addAll(List.of("--remount-ro", "/dev"));
        }
        List<String> sealing = new ArrayList<>();
        mounts(hidden, view).forEach((path, how) -> {
            words.addAll(how);
            words.add(path.toString());
            if (how.contains("--tmpfs")) { // Data that a job wrote there would be lost.
                sealing.addAll(List.of("--remount-ro", path.toString()));
            }
        });
        words.addAll(view.mounts());
        words.addAll(sealing);
        if (Files.isWritable(Path.of("/tmp"))) { // Each JVM maps a file there, and crashes if it is truncated.
            String counters = "/tmp/hsperfdata_" + System.getProperty("user.name");
            words.addAll(List.of("--tmpfs", counters, "--remount-ro", counters));
        }
        words.add("--");
        if (!view.inner().isEmpty()) {
            // The new user namespace keeps the job from following /proc/1/root into the first sandbox.
            words.addAll(List.of(program.toString(), "--unshare-user", "--cap-drop", "ALL"));
            words.addAll(view.inner());
            words.add("--");
        }
        return words;
    }

    /** Returns the bubblewrap options for each hidden or protected path. */
    private static Map<Path, List<String>> mounts(List<Path> hidden, View view) {
        // Sorted, so that a directory is mounted before its contents.
        Map<Path, List<String>> mounts = new TreeMap<>();
        for (Path code : ownCode()) {
            mounts.put(code, List.of("--ro-bind", code.toString()));
        }
        // Make hidden paths unreadable rather than empty, or a job would read no input there and succeed. Paths that no
        // longer exist, such as the directory of a replaced master, need no hiding. Nor do those that the worker cannot
        // reach itself.
        for (Path path : Stream.concat(hidden.stream(), view.hidden().stream())
                .filter(Files::exists)
                .toList()) {
            boolean isPassed = view.hidden().stream().anyMatch(own -> own.startsWith(path));
            mounts.put(
                    path,
                    Files.isDirectory(path)
                            ? List.of("--perms", isPassed ? "0111" : "0000", "--tmpfs")
                            : List.of("--ro-bind", "/dev/null"));
        }
        List<Path> guarded = List.copyOf(mounts.keySet());
        for (Path path : guarded) {
            // Make each ancestor a mount point, which cannot be renamed. Otherwise a job could move a hidden path to
            // where the next job can read it.
            for (Path above = path.getParent(); above != null && above.getParent() != null; above = above.getParent()) {
                if (Files.isWritable(above.getParent()) && !above.equals(Path.of("/dev"))) {
                    mounts.putIfAbsent(above, List.of("--bind", above.toString()));
                }
            }
        }
        mounts.keySet()
                .removeIf(path -> !view.hidden().contains(path)
                        && guarded.stream()
                                .anyMatch(other -> path.startsWith(other)
                                        && !path.equals(other)
                                        && !ownCode().contains(other)));
        return mounts;
    }

    /** Returns the code that the worker will run outside any sandbox at its next start. Jobs must not modify it. */
    static List<Path> ownCode() {
        Stream<Path> installed = Stream.ofNullable(System.getProperty("jangada.home"))
                .flatMap(home -> Stream.concat(
                                Stream.of("bin", "lib", "cli/target/dist"),
                                Stream.ofNullable(new File(home).list((in, name) -> name.endsWith(".jsa")))
                                        .flatMap(Stream::of))
                        .map(part -> Path.of(home, part)));
        return Stream.concat(installed, Stream.of(Path.of(System.getProperty("java.home"))))
                .filter(Files::exists)
                .toList();
    }
}
