package dev.jangada.integration.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests streaming jobs as a user runs them on a laptop. */
@Tag("processes")
class StreamingIT {
    @TempDir
    private Path directory;

    private UserShell shell() {
        return new UserShell(directory);
    }

    @Test
    void failingScriptShowsItsCommandExitCodeAndTraceback() throws IOException {
        Tool.PYTHON3.require();
        shell().write("map.py", "import sys\nfor line in sys.stdin:\n    print(1 // int(line))\n");
        assertThat(shell().fail("seq 0 300000 > in; jangada stream in --output out --mapper 'python3"
                        + " map.py' --file map.py"))
                .contains(
                        "`python3 map.py` exited with code 1 on file in",
                        "| Traceback (most recent call last)",
                        "ZeroDivisionError")
                .doesNotContainIgnoringCase("broken pipe")
                .doesNotContain("dev.jangada");
        assertThat(directory.resolve("out")).doesNotExist();
    }

    @Test
    void mistakesAreRefusedAtSubmission() throws IOException {
        shell().write("crlf.sh", "#!/bin/sh\r\ncat\r\n");
        assertThat(shell().fail("jangada stream in --mapper ./crlf.sh --file crlf.sh"))
                .contains("Windows line endings");
        assertThat(shell().fail("jangada stream in --mapper 'sh crlf.sh' --attempts 0"))
                .contains("add --file crlf.sh");
        assertThat(shell().fail("jangada stream in --mapper cat --skip-records 1"))
                .contains("--skip-records cannot skip");
        assertThat(shell().fail("jangada run wordcount in --sort -k1")).contains("--sort is for a streaming job");
    }

    @Test
    @LongForm
    void nodeScriptThatExitsAtOnceLosesNoOutput() throws IOException {
        Tool.NODE.require();
        shell().write("map.js", """
                require('fs').readFileSync(0);
                for (let i = 0; i < 300000; i++) console.log('line ' + i);
                process.exit(0);
                """);
        shell().succeed("echo a > in; jangada stream in --output out --mapper 'node map.js' --file map.js"
                + " --reduce-tasks 0");
        assertThat(shell().lines("out").size()).isEqualTo(300_000);
        shell().succeed("jangada stream in --output words --mapper 'node map.js' --file $EXAMPLES/streaming/map.js"
                + " --reducer sum");
        assertThat(shell().lines("words")).containsExactly("a\t1");
    }

    @Test
    @LongForm
    void pythonScriptThatExitsAtOnceLosesNoOutput() throws IOException {
        Tool.PYTHON3.require();
        shell().write("lib/sitecustomize.py", "import builtins; builtins.WORD = 'line'");
        shell().write("map.py", """
                import os, sys
                sys.stdin.read()
                for i in range(3000):
                    print(WORD, i)
                if os.fork() == 0:
                    os._exit(0)
                os.wait()
                os._exit(0)
                """);
        shell().succeed("echo a > in; jangada stream in --output out --mapper 'python3 map.py' --file map.py"
                + " --reduce-tasks 0"
                + " --file lib --env PYTHONPATH=lib");
        assertThat(shell().lines("out")).hasSize(3000).doesNotHaveDuplicates();
    }

    @Test
    @LongForm
    void rowsOfTablesAreJson() {
        shell().succeed("printf 'a,b\\n1,\"x\\ny\"\\n' > in.csv; jangada stream in.csv --output out --mapper cat"
                + " --rows-as-json --reduce-tasks 0");
        assertThat(shell().lines("out")).containsExactly("{\"a\":1,\"b\":\"x\\ny\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "KILL"})
    @EnabledOnOs(OS.LINUX)
    void noProcessSurvivesTheEndOfAnEmbeddedRun(String signal) throws Exception {
        String seconds = "600." + ThreadLocalRandom.current().nextInt(1_000_000_000);
        Process run = shell().start(
                        "echo a > in; TMPDIR=$PWD exec jangada stream in --output out --mapper '(setsid sleep "
                                + seconds + " &); sleep " + seconds + "'");
        await().atMost(Timeouts.LONG)
                .until(() -> UserShell.processesWith(seconds).size() == 2);
        shell().succeed("kill -" + signal + " " + run.pid());
        assertThat(run.waitFor()).isNotZero();
        await().atMost(Timeouts.MEDIUM)
                .until(() -> UserShell.processesWith(seconds).isEmpty());
    }
}
