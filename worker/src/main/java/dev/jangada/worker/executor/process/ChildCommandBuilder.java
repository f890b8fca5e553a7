package dev.jangada.worker.executor.process;

import dev.jangada.storage.MountNamespace;
import dev.jangada.worker.executor.child.CommonPoolThreadFactory;
import dev.jangada.worker.executor.child.ExecutorMain;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.local.SandboxDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds the command lines of child JVMs: with the java and the class path of this process.
 *
 * @param java the java command
 * @param classPath the class path, with the worker's own jars and nothing of users
 * @param heapBytes the child's heap
 * @param sharedArchive an archive of class data, which makes the start faster; absent if there is none
 * @param options further options of the JVM
 * @param environment names of variables that the child gets beside the usual ones
 */
public record ChildCommandBuilder(
        Path java,
        String classPath,
        long heapBytes,
        @Nullable String sharedArchive,
        List<String> options,
        Set<String> environment,
        Sandbox sandbox) {
    /** System property: the class path of children, if not that of this process. */
    public static final String CLASS_PATH_PROPERTY = "jangada.executor.classpath";
    /** System property: the archive of class data for children, if not that of this process. */
    public static final String ARCHIVE_PROPERTY = "jangada.executor.archive";

    /** System property of children: the directory that has the pipes to the worker as 3 and 4, if they are not stdin and stdout. */
    public static final String PIPES_PROPERTY = "jangada.executor.pipes";

    private static final Path SHELL = Path.of("/bin/sh");
    private static final Path DESCRIPTORS = Path.of("/dev/fd");
    /** Takes the pipes away from where processes that user code starts may inherit them. */
    private static final String MOVE_PIPES = "exec \"$@\" 3<&0 4>&1 </dev/null >&2";

    private static final long MIN_HEAP = 128L << 20;
    private static final long INITIAL_HEAP = 24L << 20;
    /** The young generation is at most one of so many parts of the heap. */
    private static final int YOUNG_PART = 8;
    /** Linux only: another JVM does not know the option. */
    private static final boolean HAS_HUGE_PAGES = Files.exists(Path.of("/sys/kernel/mm/transparent_hugepage/enabled"));

    /** Copies the collections. */
    public ChildCommandBuilder {
        options = List.copyOf(options);
        environment = Set.copyOf(environment);
    }

    /** The same for a child without further variables. */
    static ChildCommandBuilder likeThisProcess(long heapBytes, List<String> options) {
        return likeThisProcess(heapBytes, options, Set.of(), Sandbox.NONE);
    }

    /** As this process was started, with system properties taking precedence. */
    public static ChildCommandBuilder likeThisProcess(
            long heapBytes, List<String> options, Set<String> environment, Sandbox sandbox) {
        boolean windows =
                System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("windows");
        Path java = Path.of(System.getProperty("java.home"), "bin", windows ? "java.exe" : "java");
        String classPath = System.getProperty(CLASS_PATH_PROPERTY, System.getProperty("java.class.path"));
        String archive = System.getProperty(ARCHIVE_PROPERTY, "");
        return new ChildCommandBuilder(
                java, classPath, heapBytes, archive.isEmpty() ? ownArchive() : archive, options, environment, sandbox);
    }

    /** The archive that this process was started with. */
    private static @Nullable String ownArchive() {
        String option = "-XX:SharedArchiveFile=";
        return ProcessHandle.current().info().arguments().stream()
                .flatMap(Arrays::stream)
                .filter(argument -> argument.startsWith(option))
                .map(argument -> argument.substring(option.length()))
                .findFirst()
                .orElse(null);
    }

    /** The same with the heap of one of so many slots; user code often needs some whatever its share. */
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

    /** Creates the directory for a new sandbox, of which the caller holds one reference; null if children run without a sandbox. */
    @Nullable
    SandboxDirectory newDirectory(ExecutorContext context) throws IOException {
        return sandbox.isEnabled() ? SandboxDirectory.create(context.directory(), context.memory()) : null;
    }

    /**
     * Starts a child.
     *
     * @param own from {@link #newDirectory}; the child holds a reference to it until it has ended
     * @param log where its stderr goes
     * @param arguments for {@link ExecutorMain}
     */
    ChildProcess start(ExecutorContext context, @Nullable SandboxDirectory own, Path log, List<String> arguments)
            throws IOException {
        List<String> command = own == null
                ? command(context.slots(), List.of(), context.logs().path().resolve("hs_err_%p.log"))
                : command(context.slots(), sandbox.wrapper(own), own.crashReport());
        command.addAll(arguments);
        ChildProcess child = ChildProcess.start(command, environment, log);
        if (own != null) {
            child.hold(own);
        }
        return child;
    }

    private List<String> command(int slots, List<String> wrapper, Path crashReport) {
        List<String> command = new ArrayList<>(wrapper);
        boolean movesPipes = Files.isExecutable(SHELL) && Files.isDirectory(DESCRIPTORS);
        if (movesPipes) {
            command.addAll(List.of(SHELL.toString(), "-c", MOVE_PIPES, "executor"));
        }
        command.add(java.toString());
        if (movesPipes) {
            command.add("-D" + PIPES_PROPERTY + "=" + DESCRIPTORS);
        }
        command.add("-Xmx" + (heapBytes >> 20) + "m");
        // Else it begins with a 64th of the machine's memory, which a spare child fills before it first collects.
        command.add("-Xms" + (INITIAL_HEAP >> 20) + "m");
        // By default a third of the heap: all of it gets used, and no job that was measured went faster for it.
        command.add("-XX:MaxNewSize=" + ((heapBytes / YOUNG_PART) >> 20) + "m");
        // What a collection leaves free beyond that goes back to the machine, at once; see IdleHeapShrinker.
        command.add("-XX:MinHeapFreeRatio=10");
        command.add("-XX:MaxHeapFreeRatio=20");
        command.add("-XX:-ShrinkHeapInSteps");
        command.add(slots <= 2 ? "-XX:+UseSerialGC" : "-XX:+UseParallelGC");
        // Larger compiled code is not inlined, and on some processors emit() exceeds the usual 2,500 bytes.
        command.add("-XX:InlineSmallCode=5000");
        if (HAS_HUGE_PAGES) {
            command.add("-XX:+UseTransparentHugePages");
        }
        // Stdout is for frames, and a JVM writes its warnings there: one word of them would end the child.
        command.add("-XX:+DisplayVMOutputToStderr");
        command.add("-Xlog:disable");
        command.add("-Xlog:all=error:stderr");
        command.add("-XX:-UsePerfData");
        command.add("-XX:ErrorFile=" + crashReport);
        if (sharedArchive != null) {
            command.add("-XX:SharedArchiveFile=" + sharedArchive);
            command.add("-Xshare:auto");
            command.add("-Xlog:cds*=off" + (Runtime.version().feature() >= 25 ? ",aot*=off" : "") + ":stderr");
        }
        if (Runtime.version().feature() >= 24) {
            command.add("--sun-misc-unsafe-memory-access=allow");
        }
        // A worker that is started anew may have another address: believe in names for a second, as the worker does.
        command.add("-Dsun.net.inetaddr.ttl=1");
        command.add("-Dnetworkaddress.cache.ttl=1");
        command.add(
                "-Djava.util.concurrent.ForkJoinPool.common.threadFactory=" + CommonPoolThreadFactory.class.getName());
        if (!wrapper.isEmpty()) {
            command.add("-D" + MountNamespace.PROPERTY + "=" + MountNamespace.name());
        }
        command.addAll(options);
        command.add("-cp");
        command.add(classPath);
        command.add(ExecutorMain.class.getName());
        return command;
    }
}
