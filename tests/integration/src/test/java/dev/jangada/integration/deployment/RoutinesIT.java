package dev.jangada.integration.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.TestTerminal;
import dev.jangada.testsupport.LongForm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands in docs/operations/routines unchanged, in one shell, on a cluster with certificates. */
@LongForm
class RoutinesIT {
    private static final Pattern COMMANDS = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

    @Test
    void jobsRunAfterEachRoutine(@TempDir Path directory) throws Exception {
        var script = new StringBuilder("trap 'kill $(jobs -p) || true; jangada cluster stop --dir blue; wait' EXIT\n");
        for (String page : List.of("README", "renew", "upgrade", "replace-a-master", "backup")) {
            COMMANDS.matcher(Files.readString(Path.of("../../docs/operations/routines", page + ".md")))
                    .results()
                    .forEach(block -> script.append(block.group(1)));
        }
        Path log = directory.resolve("log");
        var builder = new ProcessBuilder("bash", "-euxc", script.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("PATH", Path.of("../../bin").toRealPath() + ":" + System.getenv("PATH"));
        Process shell = builder.start();
        try {
            assertThat(shell.waitFor()).as("%s", Files.readString(log)).isZero();
        } finally {
            shell.descendants().forEach(ProcessHandle::destroy);
            shell.destroy();
            new TestTerminal()
                    .run("cluster", "stop", "--dir", directory.resolve("blue").toString());
        }
        for (String output : List.of("renewed", "upgraded", "replaced", "restored")) {
            assertThat(directory.resolve(output + "/part-r-00000"))
                    .hasSameBinaryContentAs(directory.resolve("first/part-r-00000"));
        }
    }
}
