package dev.jangada.worker.job;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Kills the processes that one job's attempts have started, and their descendants. An embedded cluster shares its JVM
 * with a program whose own processes must survive, so processes are attributed by the thread that started them. Works
 * only on Linux. Thread-safe.
 */
public final class StartedProcesses {
    private static final Path THIS_THREAD = Path.of("/proc/thread-self");

    private final Set<Watch> running = new HashSet<>();
    private final Set<ProcessHandle> started = new HashSet<>();
    private boolean ended;

    /** Attributes the processes that the calling thread starts to the job, until the result is closed. */
    public Watch watchThisThread() {
        Watch watch = new Watch();
        synchronized (this) {
            running.add(watch);
        }
        return watch;
    }

    /** Kills the processes, including those of attempts that are still blocked. */
    synchronized void end() {
        ended = true;
        running.forEach(watch -> started.addAll(watch.newChildren()));
        for (ProcessHandle process : started) {
            // List the descendants first, because they cannot be found once the parent is dead.
            List<ProcessHandle> descendants = process.descendants().toList();
            process.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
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
            try {
                for (String pid : Files.readString(file).split("\\s+", -1)) {
                    if (!pid.isEmpty()) {
                        ProcessHandle.of(Long.parseLong(pid)).ifPresent(children::add);
                    }
                }
            } catch (IOException e) {
                // This system does not list a thread's children.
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
