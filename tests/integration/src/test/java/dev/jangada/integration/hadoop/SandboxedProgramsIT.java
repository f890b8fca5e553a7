package dev.jangada.integration.hadoop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import dev.jangada.worker.executor.process.Sandbox;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs programs that start other processes in a sandbox that allows nothing beyond its defaults. */
@LongForm
@Tag("processes")
class SandboxedProgramsIT {
    @RegisterExtension
    static final JangadaCluster CLUSTER = JangadaCluster.of(1, 1)
            .launchedWith(
                    options -> options.withVariable("JANGADA_SANDBOX", "auto").withVariable("JANGADA_ALLOW_WRITE", ""));

    private final String masters = " --masters " + CLUSTER.masterAddresses();
    private HadoopShell shell;

    @BeforeEach
    void createShell() throws IOException {
        Tool.BUBBLEWRAP.require();
        String weakness = Sandbox.hiding(List.of()).warning();
        assumeTrue(weakness.isEmpty(), weakness);
        shell = new HadoopShell(CLUSTER.data().resolve(UUID.randomUUID().toString())).withFastTasks();
        shell.succeed("mkdir lines; echo a b a > lines/0");
    }

    @Test
    void hadoopProgramReadsItsInputAndItsOutputIsPublished() throws IOException {
        shell.succeed("jangada hadoop" + masters + " jar $EXAMPLES_JAR wordcount lines out");

        assertThat(shell.tree("out")).containsEntry("part-r-00000", "a\t2\nb\t1\n");
    }

    @Test
    void committerThatWritesTheOutputItselfIsRefused() {
        assertThat(shell.fail("jangada hadoop" + masters
                        + " jar $EXAMPLES_JAR wordcount -Djangada.output.atomic=false lines out"))
                .contains("own committer", "--allow-write");
    }

    @Test
    void pythonAndNodeRunWithTemporaryFiles() throws IOException {
        Tool.PYTHON3.require();
        Tool.NODE.require();
        shell.files()
                .write(
                        "copy.py",
                        "import sys, multiprocessing\nmultiprocessing.Lock()\nopen('/tmp/copy',"
                                + " 'w').write(sys.stdin.read())\nprint(open('/tmp/copy').read(), end='')\n");

        shell.succeed("jangada stream lines --file copy.py --mapper 'python3 copy.py' --reduce-tasks 1"
                + " --reducer 'node -e \"process.stdin.pipe(process.stdout)\"' --output out" + masters);

        assertThat(shell.tree("out").get("part-r-00000")).startsWith("a b a");
    }
}
