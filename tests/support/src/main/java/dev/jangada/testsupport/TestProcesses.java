package dev.jangada.testsupport;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Finds and kills the processes that the tests in this JVM have started. Thread-safe.
 *
 * <p>A node of a cluster outlives the command that started it, and is then no longer a descendant of the test. The
 * build therefore gives each test JVM its own value of the variable {@code TEST_JVM_ID}, which its processes inherit.
 * Without that variable or without {@code /proc}, only descendants are found.
 */
public final class TestProcesses {
    private static final String VARIABLE = "TEST_JVM_ID";

    /** The entry in the environment of this JVM's processes. */
    private static final Optional<String> MARK = Optional.ofNullable(System.getenv(VARIABLE))
            .filter(id -> Files.exists(Path.of("/proc/self/environ")))
            .map(id -> VARIABLE + "=" + id);

    /** Surefire starts this JVM through a shell, which has the mark too and reports the JVM's exit code. */
    private static final Optional<ProcessHandle> PARENT =
            ProcessHandle.current().parent();

    /**
     * Waits until process $1 has exited, and kills all with the mark $2 except $3. It repeats, because they may fork.
     */
    private static final String WATCHDOG = """
            while grep -qzxF "$2" "/proc/$1/environ"; do sleep 1; done
            for pass in 1 2 3 4 5; do
                pids=$(grep -lzxF "$2" /proc/[0-9]*/environ | cut -d/ -f3 | grep -vx "$3")
                [ -n "$pids" ] || break
                kill -KILL $pids
                sleep 1
            done
            """;

    private static final Set<ProcessHandle> SHARED = ConcurrentHashMap.newKeySet();

    private TestProcesses() {}

    /** Starts a server that several test classes use. Its processes may run until this JVM exits. */
    public static <T> T startShared(Callable<T> start) {
        List<ProcessHandle> before = running();
        try {
            T server = start.call();
            running().stream().filter(process -> !before.contains(process)).forEach(SHARED::add);
            return server;
        } catch (Exception e) {
            throw new IllegalStateException("cannot start a shared server: " + e.getMessage(), e);
        }
    }

    /** Ensures that no process outlives this JVM. A watchdog process does the work if the JVM is killed. */
    static void killAllAtExit() {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> SHARED.forEach(ProcessHandle::destroyForcibly)));
        if (MARK.isEmpty()) {
            return;
        }
        String pid = String.valueOf(ProcessHandle.current().pid());
        String parent = String.valueOf(PARENT.map(ProcessHandle::pid).orElse(0L));
        // The watchdog has its own session, so that a signal to the build's process group does not reach it.
        ProcessBuilder watchdog = new ProcessBuilder(
                        "sh", "-c", "setsid sh -c \"$0\" watchdog \"$@\" &", WATCHDOG, pid, MARK.get(), parent)
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD);
        watchdog.environment().remove(VARIABLE);
        try {
            watchdog.start().onExit().join();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the watchdog of the tests", e);
        }
    }

    /** Gives the processes time to exit, kills the remaining ones, and returns a description of each. */
    static List<String> killSurvivors(Duration grace) {
        if (running().isEmpty()) {
            return List.of();
        }
        try {
            Awaitility.await()
                    .dontCatchUncaughtExceptions()
                    .atMost(grace)
                    .until(() -> running().isEmpty());
            return List.of();
        } catch (ConditionTimeoutException e) {
            List<ProcessHandle> survivors = running();
            List<String> descriptions = survivors.stream()
                    .map(process ->
                            process.pid() + " " + process.info().commandLine().orElse("(unknown command)"))
                    .toList();
            survivors.forEach(ProcessHandle::destroyForcibly);
            return descriptions;
        }
    }

    /** Returns the processes that are not shared. A zombie has no command, and does not count. */
    private static List<ProcessHandle> running() {
        ProcessHandle self = ProcessHandle.current();
        Set<ProcessHandle> ignored = new HashSet<>(SHARED);
        SHARED.forEach(server -> server.descendants().forEach(ignored::add));
        ignored.add(self);
        PARENT.ifPresent(ignored::add);
        return Stream.concat(self.descendants(), ProcessHandle.allProcesses().filter(TestProcesses::isMarked))
                .distinct()
                .filter(process ->
                        !ignored.contains(process) && process.info().command().isPresent())
                .toList();
    }

    private static boolean isMarked(ProcessHandle process) {
        if (MARK.isEmpty()) {
            return false;
        }
        try {
            String environment = Files.readString(Path.of("/proc/" + process.pid() + "/environ"), ISO_8859_1);
            return ("\0" + environment).contains("\0" + MARK.get() + "\0");
        } catch (IOException e) {
            // The process has exited, or belongs to another user.
            return false;
        }
    }
}
