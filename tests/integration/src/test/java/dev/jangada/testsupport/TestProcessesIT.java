package dev.jangada.testsupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs a stand-in for a test JVM, which starts a process that is no longer its descendant, as a cluster does. */
@EnabledOnOs(OS.LINUX)
class TestProcessesIT {
    @Test
    void survivorIsNamedAndKilled() throws IOException {
        Process jvm = start();
        try (BufferedReader output = jvm.inputReader()) {
            long orphan = Long.parseLong(output.readLine());
            jvm.getOutputStream().close();

            assertThat(output.readLine()).startsWith("[" + orphan + " ").endsWith("sleep 600]");
            awaitExit(orphan);
        } finally {
            jvm.children().forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void processesDieWithAKilledJvm() throws IOException {
        Process jvm = start();
        try (BufferedReader output = jvm.inputReader()) {
            long orphan = Long.parseLong(output.readLine());
            assertThat(isRunning(orphan)).isTrue();

            jvm.children().forEach(ProcessHandle::destroyForcibly);

            awaitExit(orphan);
        } finally {
            jvm.children().forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Starts the JVM through a shell, as Surefire does. */
    private static Process start() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                "sh",
                "-c",
                "\"$@\"; exit $?",
                "sh",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                LeakingJvm.class.getName());
        builder.environment().put("TEST_JVM_ID", UUID.randomUUID().toString());
        return builder.start();
    }

    private static void awaitExit(long pid) {
        await().until(() -> !isRunning(pid));
    }

    private static boolean isRunning(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().command())
                .isPresent();
    }

    /** Prints the id of its orphan. At the end of its input, it prints the survivors. */
    static final class LeakingJvm {
        private LeakingJvm() {}

        public static void main(String[] arguments) throws IOException {
            TestProcesses.killAllAtExit();
            Process shell = new ProcessBuilder("sh", "-c", "setsid sleep 600 >/dev/null 2>&1 & echo $!").start();
            System.out.println(shell.inputReader().readLine());
            System.in.readAllBytes();
            System.out.println(TestProcesses.killSurvivors(Duration.ofSeconds(1)));
        }
    }
}
