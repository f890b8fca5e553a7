package dev.jangada.pipe;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds and kills the processes that user code has started, and their descendants. Thread-safe.
 *
 * <p>If the code runs in a child JVM, its processes inherit a {@linkplain #mark mark} in their environment, which
 * identifies them even after they are reparented. An embedded cluster shares its JVM with a program whose own processes
 * must survive, so there an instance of this class attributes processes to one job {@linkplain #watchThisThread by the
 * thread} that started them. Both methods work only on Linux.
 */
public final class StartedProcesses {
    /** The environment variable that holds the mark of a child JVM. */
    static final String MARK_VARIABLE = "JANGADA_PROCESS_MARK";

    private static final Path PROCESSES = Path.of("/proc");
    private static final Path THIS_THREAD = PROCESSES.resolve("thread-self");

    /** Later passes catch the processes that were started during an earlier one. */
    private static final int MAX_PASSES = 6;

    private static final Set<ProcessHandle> EXEMPT = ConcurrentHashMap.newKeySet();

    private final Set<Watch> running = new HashSet<>();
    private final Set<ProcessHandle> started = new HashSet<>();
    private boolean ended;

    /** Kills a process and its current descendants. This works on every system. */
    public static void killTree(ProcessHandle process) {
        // List the descendants first, because they cannot be found once the parent is dead.
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    /** Lets a process outlive the job whose thread has started it. */
    static void exempt(Process process) {
        if (EXEMPT.add(process.toHandle())) {
            EXEMPT.removeIf(known -> !known.isAlive());
        }
    }

    /** Adds a new mark to the environment of a child JVM that is about to start. */
    public static void mark(Map<String, String> environment) {
        environment.put(MARK_VARIABLE, UUID.randomUUID().toString());
    }

    /** Kills all processes that have the same mark as an environment, except this process. */
    public static void killMarked(Map<String, String> environment) {
        String mark = environment.get(MARK_VARIABLE);
        boolean found = mark != null;
        for (int pass = 0; found && pass < MAX_PASSES; pass++) {
            found = killAllWith(MARK_VARIABLE + "=" + mark);
        }
    }

    private static boolean killAllWith(String variable) {
        boolean found = false;
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROCESSES, "[0-9]*")) {
            for (Path process : processes) {
                if (read(process.resolve("environ")).contains(variable)) {
                    found |= ProcessHandle.of(
                                    Long.parseLong(process.getFileName().toString()))
                            .filter(other -> !other.equals(ProcessHandle.current()))
                            .map(ProcessHandle::destroyForcibly)
                            .orElse(false);
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            return false; // This system has no /proc.
        }
        return found;
    }

    static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return ""; // The process has exited or belongs to another user, or this system has no such file.
        }
    }

    /** Attributes the processes that the calling thread starts to the job, until the result is closed. */
    public Watch watchThisThread() {
        Watch watch = new Watch();
        synchronized (this) {
            running.add(watch);
        }
        return watch;
    }

    /** Kills the processes, including those of attempts that are still blocked. */
    public synchronized void end() {
        ended = true;
        running.forEach(watch -> started.addAll(watch.newChildren()));
        started.removeAll(EXEMPT);
        started.forEach(StartedProcesses::killTree);
        started.clear();
    }

    private synchronized void finished(Watch watch, Set<ProcessHandle> children) {
        running.remove(watch);
        started.removeIf(process -> !process.isAlive());
        started.addAll(children);
        if (ended) {
            end();
        }
    }

    /** Observes the children of one thread during one attempt. */
    public final class Watch {
        private final Path file = childrenFile();
        private final Set<ProcessHandle> before = children();

        private static Path childrenFile() {
            try {
                // The link is resolved now, because end() reads the file from another thread.
                return THIS_THREAD
                        .resolveSibling(Files.readSymbolicLink(THIS_THREAD))
                        .resolve("children");
            } catch (IOException | UnsupportedOperationException e) {
                return THIS_THREAD.resolve("children"); // It does not exist on this system.
            }
        }

        private Set<ProcessHandle> children() {
            Set<ProcessHandle> children = new HashSet<>();
            for (String pid : read(file).split("\\s+", -1)) {
                if (!pid.isEmpty()) {
                    ProcessHandle.of(Long.parseLong(pid)).ifPresent(children::add);
                }
            }
            return children;
        }

        private Set<ProcessHandle> newChildren() {
            Set<ProcessHandle> children = children();
            children.removeAll(before);
            return children;
        }

        /** Ends the observation. The attempt's processes may run until the job ends. */
        public void close() {
            finished(this, newChildren());
        }
    }
}
