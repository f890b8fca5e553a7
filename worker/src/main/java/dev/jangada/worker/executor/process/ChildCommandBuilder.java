package dev.jangada.worker.executor.process;

import dev.jangada.engine.runtime.TaskJvms;
import dev.jangada.storage.MountNamespace;
import dev.jangada.storage.StorageProvider;
import dev.jangada.storage.routing.Storages;
import dev.jangada.worker.executor.child.CommonPoolThreadFactory;
import dev.jangada.worker.executor.child.ExecutorMain;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.local.SandboxDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Builds the command lines of child JVMs and starts them. Children use the Java binary and class path of this process.
 */
public final class ChildCommandBuilder {
    /** The system property that overrides the class path of children. */
    public static final String CLASS_PATH_PROPERTY = "jangada.executor.classpath";
    /** The system property that overrides the class-data archive of children. */
    public static final String ARCHIVE_PROPERTY = "jangada.executor.archive";

    private static final Path SHELL = Path.of("/bin/sh");
    private static final Path DESCRIPTORS = Path.of("/dev/fd");
    /** Moves the pipes off the standard streams, which processes started by user code may inherit. */
    private static final String MOVE_PIPES = "exec \"$@\" 3<&0 4>&1 </dev/null >&2";

    private static final long MIN_HEAP = 128L << 20;
    private static final long INITIAL_HEAP = 24L << 20;
    /**
     * A heap of this size doubles when it grows, because each step can cost a full collection. On the way to 3
     * GB, a synthetic program then had 8 of them instead of 27.
     */
    private static final long LARGE_HEAP = 8L << 30;

    /** The young generation is at most 1/N of the heap. */
    private static final int YOUNG_PART = 8;
    /** JVMs on other systems than Linux reject the option. */
    private static final boolean HAS_HUGE_PAGES = Files.exists(Path.of("/sys/kernel/mm/transparent_hugepage/enabled"));

    /** The java command. */
    private final Path java;

    /** The class path, with the worker's jars and no user code. */
    private final String classPath;

    /** The child's maximum heap. */
    private final long heapBytes;

    /** A class-data archive that speeds up startup; null if there is none. */
    private final @Nullable String sharedArchive;

    /** Additional JVM options. */
    private final List<String> options;

    /** The names of additional environment variables to pass to the child. */
    private final Set<String> environment;

    /** The sandbox in which the child runs. */
    private final Sandbox sandbox;

    /** Copies the collections. */
    public ChildCommandBuilder(
            Path java,
            String classPath,
            long heapBytes,
            @Nullable String sharedArchive,
            List<String> options,
            Set<String> environment,
            Sandbox sandbox) {
        options = List.copyOf(options);
        environment = Set.copyOf(environment);
        this.java = java;
        this.classPath = classPath;
        this.heapBytes = heapBytes;
        this.sharedArchive = sharedArchive;
        this.options = options;
        this.environment = environment;
        this.sandbox = sandbox;
    }

    public long heapBytes() {
        return heapBytes;
    }

    public Sandbox sandbox() {
        return sandbox;
    }

    /** Returns a builder that copies the settings of this process, unless system properties override them. */
    public static ChildCommandBuilder likeThisProcess(
            long heapBytes, List<String> options, Set<String> environment, Sandbox sandbox) {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        String classPath = System.getProperty(CLASS_PATH_PROPERTY, System.getProperty("java.class.path"));
        String archive = System.getProperty(ARCHIVE_PROPERTY, "");
        return new ChildCommandBuilder(
                java, classPath, heapBytes, archive.isEmpty() ? ownArchive() : archive, options, environment, sandbox);
    }

    /** Returns the class-data archive of this process, or null. */
    private static @Nullable String ownArchive() {
        String option = "-XX:SharedArchiveFile=";
        return ProcessHandle.current().info().arguments().stream()
                .flatMap(Arrays::stream)
                .filter(argument -> argument.startsWith(option))
                .map(argument -> argument.substring(option.length()))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns a builder with the heap of one slot. The heap has a lower bound, because user code often needs a fixed
     * amount.
     */
    ChildCommandBuilder forOneOf(int slots) {
        return new ChildCommandBuilder(
                java,
                classPath,
                Math.max(Math.min(heapBytes, MIN_HEAP), heapBytes / slots),
                sharedArchive,
                options,
                environment,
                sandbox);
    }

    /**
     * Creates the directory for a new sandbox, or returns null if there is no sandbox. The caller holds one reference
     * to it.
     */
    @Nullable
    SandboxDirectory newDirectory(ExecutorContext context) throws IOException {
        return sandbox.isEnabled()
                ? SandboxDirectory.create(context.directory(), context.memory(), context.disks())
                : null;
    }

    /**
     * Starts a child.
     *
     * @param own the result of {@link #newDirectory}; the child holds a reference to it until it exits
     * @param scope the paths to which the child is confined, or null
     * @param log the file that receives the child's stderr
     * @param arguments the arguments for {@link ExecutorMain}
     */
    ChildProcess start(
            ExecutorContext context,
            @Nullable SandboxDirectory own,
            @Nullable JobScope scope,
            Path log,
            List<String> arguments)
            throws IOException {
        Map<String, String> variables = new HashMap<>(System.getenv());
        boolean isUntrusted = scope != null && scope.isUntrusted();
        Predicate<String> isWithheld = name -> isUntrusted && ChildEnvironment.isCredential(name, System.getenv(name));
        ChildEnvironment.filter(variables, environment);
        variables.keySet().removeIf(isWithheld);
        String mounts = "-D" + MountNamespace.PROPERTY + "=" + MountNamespace.name();
        List<String> command;
        if (own == null) {
            command = command(context.slots(), List.of(), context.logs().path().resolve("hs_err_%p.log"), List.of());
        } else if (scope == null) {
            List<String> wrapper = sandbox.wrapper(own, List.of(), Optional.empty());
            command = command(context.slots(), wrapper, own.crashReport(), List.of(mounts));
        } else {
            variables.put("TMPDIR", own.temporary().toString());
            command = command(
                    context.slots(),
                    sandbox.wrapper(own, scope.mounts(own, classPath, variables), scope.cache()),
                    own.crashReport(),
                    List.of(
                            mounts,
                            "-D" + MountNamespace.CONFINED_PROPERTY + "=true",
                            "-Djava.io.tmpdir=" + own.temporary()));
        }
        command.addAll(arguments);
        List<Runnable> revocations = new ArrayList<>();
        try {
            for (StorageProvider storage : own == null ? List.<StorageProvider>of() : Storages.providers()) {
                storage.shareSettings(Objects.requireNonNull(own).jars(), variables);
                revocations.add(storage.grant(Optional.ofNullable(scope).map(JobScope::access), variables));
            }
            // The operator can pass credentials to trusted code by naming them.
            environment.stream()
                    .filter(System.getenv()::containsKey)
                    .filter(isWithheld.negate())
                    .forEach(name -> variables.putIfAbsent(name, System.getenv(name)));
            ChildProcess child = ChildProcess.start(command, variables, log);
            revocations.forEach(child::afterExit);
            if (own != null) {
                child.hold(own);
            }
            return child;
        } catch (IOException e) {
            revocations.forEach(Runnable::run);
            throw e;
        }
    }

    private List<String> command(int slots, List<String> wrapper, Path crashReport, List<String> properties) {
        List<String> command = new ArrayList<>(wrapper);
        boolean movesPipes = Files.isExecutable(SHELL) && Files.isDirectory(DESCRIPTORS);
        if (movesPipes) {
            command.addAll(List.of(SHELL.toString(), "-c", MOVE_PIPES, "executor"));
        }
        command.add(java.toString());
        if (movesPipes) {
            command.add("-D" + ExecutorMain.PIPES_PROPERTY + "=" + DESCRIPTORS);
        }
        command.add("-Xmx" + (heapBytes >> 20) + "m");
        // The default initial heap is 1/64 of the machine's memory, which a spare would fill before its first
        // collection.
        command.add("-Xms" + (INITIAL_HEAP >> 20) + "m");
        // The default is a third of the heap. All of it gets used, and no measured job ran faster with it.
        command.add("-XX:MaxNewSize=" + ((heapBytes / YOUNG_PART) >> 20) + "m");
        // Return free heap to the operating system right after a collection; see IdleHeapShrinker.
        command.add("-XX:MinHeapFreeRatio=" + (heapBytes < LARGE_HEAP ? 10 : 50));
        command.add("-XX:MaxHeapFreeRatio=" + (heapBytes < LARGE_HEAP ? 20 : 70));
        command.add("-XX:-ShrinkHeapInSteps");
        command.add(slots <= 2 ? "-XX:+UseSerialGC" : "-XX:+UseParallelGC");
        // Larger compiled methods are not inlined, and on some processors emit() exceeds the default of 2,500 bytes.
        command.add("-XX:InlineSmallCode=5000");
        command.addAll(TaskJvms.options("all.args"));
        command.addAll(TaskJvms.options("tasks.args"));
        if (HAS_HUGE_PAGES) {
            command.add("-XX:+UseTransparentHugePages");
        }
        // Stdout may carry event frames, so a JVM warning there would make the worker kill the child.
        command.add("-XX:+DisplayVMOutputToStderr");
        command.add("-XX:-UsePerfData");
        command.add("-XX:ErrorFile=" + crashReport);
        if (sharedArchive != null) {
            command.add("-XX:SharedArchiveFile=" + sharedArchive);
            command.add("-Xshare:auto");
        }
        // A restarted worker may have a new address. Cache DNS results for one second, as the worker does.
        command.add("-Dsun.net.inetaddr.ttl=1");
        command.add("-Dsun.net.inetaddr.negative.ttl=1");
        command.add("-Dnetworkaddress.cache.ttl=1");
        command.add(
                "-Djava.util.concurrent.ForkJoinPool.common.threadFactory=" + CommonPoolThreadFactory.class.getName());

        command.addAll(properties);
        command.addAll(options);
        command.add("-cp");
        command.add(classPath);
        command.add(ExecutorMain.class.getName());
        return command;
    }
}
