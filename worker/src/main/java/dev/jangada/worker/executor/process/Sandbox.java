package dev.jangada.worker.executor.process;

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
 * Keeps executors from the worker's key, from other directories that are named, from the files of other jobs, and from all other processes,
 * by bubblewrap. Everything else they see as the worker does, for jobs name their own inputs and outputs. Thread-safe.
 */
public final class Sandbox {

    /** None was asked for. */
    public static final Sandbox NONE = none("start it without --sandbox none or --executor in-process");

    private static final long TRIAL_SECONDS = 20;

    private final Function<View, List<String>> wrapper;
    private final String warning;
    private final boolean isEnabled;

    /**
     * What one executor sees of its worker.
     *
     * @param hidden directories that it can pass through, but not list
     * @param mounts bubblewrap's options for what it sees in them
     */
    private record View(List<Path> hidden, List<String> mounts) {
        static final View ALL = new View(List.of(), List.of());

        static View of(SandboxDirectory own) {
            List<String> mounts = new ArrayList<>(bind("--bind", own.writable()));
            own.writableMemory().ifPresent(memory -> mounts.addAll(bind("--bind", memory)));
            mounts.addAll(bind("--ro-bind", own.jars()));
            mounts.addAll(bind("--ro-bind", own.warmUpSignals()));
            mounts.addAll(bind(
                    "--ro-bind-try", own.worker().resolve(WorkerMarker.FILE))); // By it, outputs there are refused.
            mounts.addAll(List.of(
                    "--bind",
                    own.sharedCache().toString(),
                    own.writable().resolve(WorkerDirectory.CACHE).toString()));
            return new View(
                    Stream.concat(Stream.of(own.worker()), own.memoryOfAllWorkers().stream())
                            .toList(),
                    mounts);
        }
    }

    private Sandbox(Function<View, List<String>> wrapper, String warning, boolean isEnabled) {
        this.isEnabled = isEnabled;
        this.wrapper = wrapper;
        this.warning = warning;
    }

    private static Sandbox none(String reason) {
        return new Sandbox(view -> List.of(), reason, false);
    }

    /** The words before an executor's command, for the files that exist now; none if there is no sandbox. */
    public List<String> wrapper() {
        return wrapper.apply(View.ALL);
    }

    /** The same for an executor that sees nothing of its worker's directory and memory but {@code own}. */
    List<String> wrapper(SandboxDirectory own) {
        return wrapper.apply(View.of(own));
    }

    /** Whether executors run in bubblewrap, even if with a {@link #warning}. */
    boolean isEnabled() {
        return isEnabled;
    }

    /** Why there is none, or how jobs get around it, with the remedy; else empty. */
    public String warning() {
        return warning;
    }

    /** One in which the existing files or directories {@code hidden} can't be read, if a trial shows that this system allows it. */
    public static Sandbox hiding(List<Path> named) {
        // Once: later a job may have bent a link.
        List<Path> hidden = named.stream().map(Sandbox::real).toList();
        Sandbox apart = tried((program, view) -> wrapper(program, hidden, view, true));
        // Containers cover parts of /proc, and then Linux mounts no new one. From another user namespace, jobs still
        // reach neither
        // memory, variables nor files of other processes.
        Sandbox sandbox =
                apart.warning.isEmpty() ? apart : tried((program, view) -> wrapper(program, hidden, view, false));
        return hidden.stream()
                .filter(path -> sandbox.warning.isEmpty() && Files.isWritable(path))
                .findFirst()
                .map(path -> new Sandbox(
                        sandbox.wrapper,
                        "the worker may write to " + path
                                + ", and jobs can trick it by links; let another user own that, or mount it read-only",
                        true))
                .orElse(sandbox);
    }

    /**
     * One for a worker itself, whose user also owns the {@code cluster}'s other files: of those it can change only its {@code own} directory,
     * and of all {@code keys} it sees only {@code ownKeys}. A worker writes, moves and deletes where its jobs can put links, so what they
     * must not change, it must not be able to.
     */
    public static Sandbox aroundWorker(Path cluster, Path own, Path keys, Path ownKeys) {
        return tried((program, view) -> {
            List<String> words = new ArrayList<>(List.of(program.toString(), "--dev-bind", "/", "/"));
            for (Path code : ownCode()) {
                words.addAll(bind("--ro-bind", code));
            }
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

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path.toAbsolutePath(); // it is not there, or not for this user
        }
    }

    private static Sandbox tried(BiFunction<Path, View, List<String>> wrapping) {
        Optional<Path> program = Stream.of(
                        System.getenv().getOrDefault("PATH", "").split(":"))
                .map(directory -> Path.of(directory, "bwrap").toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst();
        if (program.isEmpty()) {
            return none("install bubblewrap, which Linux has, and start the worker again");
        }
        try {
            Function<View, List<String>> wrapper = view -> wrapping.apply(program.get(), view);
            Process trial = new ProcessBuilder(Stream.concat(wrapper.apply(View.ALL).stream(), Stream.of("true"))
                            .toList())
                    .redirectErrorStream(true)
                    .start();
            if (!trial.waitFor(TRIAL_SECONDS, TimeUnit.SECONDS)) {
                trial.destroyForcibly();
                return none("bubblewrap hangs");
            }
            String said = new String(trial.getInputStream().readNBytes(120), StandardCharsets.UTF_8).strip();
            return trial.exitValue() == 0
                    ? new Sandbox(wrapper, "", true)
                    : none("allow user namespaces for bubblewrap (" + said + ")");
        } catch (IOException e) {
            return none("bubblewrap can't be started (" + e + ")");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return none("the trial of bubblewrap was interrupted");
        }
    }

    /** Not with --die-with-parent: that ends the child with the thread that has started it. Executors end with their pipe. */
    private static List<String> wrapper(Path program, List<Path> hidden, View view, boolean hidesProcesses) {
        List<String> words = new ArrayList<>(List.of(program.toString(), "--unshare-user", "--new-session"));
        words.addAll(List.of("--cap-drop", "ALL", "--dev-bind", "/", "/"));
        if (hidesProcesses) {
            words.addAll(List.of("--unshare-pid", "--proc", "/proc"));
        }
        if (System.getProperty("user.name").equals("root")) { // who owns the disks' devices
            words.addAll(List.of("--dev", "/dev", "--bind-try", "/dev/shm", "/dev/shm", "--remount-ro", "/dev"));
        }
        List<String> sealing = new ArrayList<>();
        mounts(hidden, view).forEach((path, how) -> {
            words.addAll(how);
            words.add(path.toString());
            if (how.contains("--tmpfs")) { // what a job wrote there would vanish
                sealing.addAll(List.of("--remount-ro", path.toString()));
            }
        });
        words.addAll(view.mounts());
        words.addAll(sealing);
        if (Files.isWritable(Path.of("/tmp"))) { // where each JVM maps a file, and dies if that is cut short
            String counters = "/tmp/hsperfdata_" + System.getProperty("user.name");
            words.addAll(List.of("--tmpfs", counters, "--remount-ro", counters));
        }
        words.add("--");
        return words;
    }

    /** Bubblewrap's options for each path that is hidden or protected. */
    private static Map<Path, List<String>> mounts(List<Path> hidden, View view) {
        // Sorted, so that a directory is mounted before what lies in it.
        Map<Path, List<String>> mounts = new TreeMap<>();
        for (Path code : ownCode()) {
            mounts.put(code, List.of("--ro-bind", code.toString()));
        }
        // Not just empty: a job would count no words there, and succeed.
        // What is gone needs no hiding, such as the directory of a master that was replaced.
        for (Path path : Stream.concat(hidden.stream(), view.hidden().stream())
                .filter(each -> !Files.notExists(each))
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
            // A mount point can't be renamed: else a job could move what is hidden to where the next one finds it.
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

    /** What the worker runs at its next start, outside of any sandbox. */
    private static List<Path> ownCode() {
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
