package dev.jangada.worker.executor.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxIT {
    private static final String BURGLAR =
            "cat $0/key /proc/$1/root$0/key /proc/$1/environ; (: </proc/$1/mem) && echo memory; echo ran";

    /** Simulates a worker. The argument names the directory of its keys. */
    public static void main(String[] arguments) throws Exception {
        List<String> job =
                new ArrayList<>(Sandbox.hiding(List.of(Path.of(arguments[0]))).wrapper());
        job.addAll(List.of(
                "sh",
                "-c",
                BURGLAR,
                arguments[0],
                String.valueOf(ProcessHandle.current().pid())));
        new ProcessBuilder(job)
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .start()
                .waitFor();
    }

    @BeforeEach
    void needsBubblewrap() {
        Tool.BUBBLEWRAP.require();
        String weakness = Sandbox.hiding(List.of()).warning();
        assumeTrue(weakness.isEmpty(), weakness);
    }

    @Test
    void keysAreHiddenAlsoWhereAPartOfProcIsCoveredAsInAContainer(@TempDir Path keys) throws Exception {
        Files.writeString(keys.resolve("key"), "secret");
        List<String> command =
                new ArrayList<>(List.of("bwrap", "--dev-bind", "/", "/", "--ro-bind", "/dev/null", "/proc/version"));
        command.addAll(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName(),
                keys.toString()));

        Process worker = new ProcessBuilder(command).redirectErrorStream(true).start();

        assertThat(worker.inputReader(StandardCharsets.UTF_8).lines()).containsExactly("ran");
    }

    /** Otherwise bubblewrap recreates it as a mount point, or fails for lack of permission, which fails every job. */
    @Test
    void aHiddenDirectoryMayGoAndComeBack(@TempDir Path parent) throws Exception {
        Path master = Files.createDirectory(parent.resolve("m3"));
        Sandbox sandbox = Sandbox.hiding(List.of(master));

        Files.delete(master);
        assertThat(said(sandbox, "echo", "ran")).isEqualTo("ran\n");
        assertThat(master).doesNotExist();

        Path log = Files.writeString(Files.createDirectory(master).resolve("log"), "secret");
        assertThat(said(sandbox, "cat", log.toString())).isEmpty();
    }

    private static String said(Sandbox sandbox, String... words) throws IOException {
        List<String> command = new ArrayList<>(sandbox.wrapper());
        command.addAll(List.of(words));
        return new String(new ProcessBuilder(command).start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void keysThatTheWorkerMayWriteAreHiddenButWarnedOf(@TempDir Path keys) {
        Sandbox sandbox = Sandbox.hiding(List.of(keys));

        assertThat(sandbox.wrapper()).isNotEmpty();
        assertThat(sandbox.warning()).contains("may write to " + keys);
    }
}
