package dev.jangada.integration.hadoop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.SharedCluster;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs Hadoop drivers twice with one token. */
@ExtendWith(SharedCluster.class)
@LongForm
class HadoopTokensIT {
    private final String hadoop =
            "jangada hadoop --masters " + SharedCluster.masters() + " --token " + UUID.randomUUID();

    @TempDir
    private Path directory;

    private HadoopShell shell;

    @BeforeEach
    void writeInput() throws IOException {
        shell = new HadoopShell(directory).withFastTasks();
        shell.files().write("in/text", "to be or not to be\n");
    }

    private List<String> jobsOf(String script) {
        return Pattern.compile("runs as job-\\d+")
                .matcher(shell.succeed(script))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    /** The example writes to a temporary directory with a random name, and deletes it at its end. */
    @Test
    void driverAttachesToTheJobThatWroteItsOutput() {
        String grep = hadoop + " jar $EXAMPLES_JAR grep in out ";
        List<String> first = jobsOf(grep + "be");
        List<String> second = jobsOf(grep + "be");

        assertThat(second.get(0)).isNotEqualTo(first.get(0));
        assertThat(second.get(1)).isEqualTo(first.get(1));
        assertThat(shell.succeed("cat out/part-*")).isEqualTo("2\tbe\n");

        assertThat(shell.fail("echo be > in/late; " + grep + "be")).contains("inputs have changed");
        assertThat(jobsOf(hadoop + " --accept-stale jar $EXAMPLES_JAR grep in out be")
                        .get(1))
                .isEqualTo(first.get(1));

        shell.succeed("rm -r out; " + hadoop + "-other jar $EXAMPLES_JAR grep in out not");
        assertThat(shell.fail(grep + "be")).contains("has replaced its output");
    }

    @Test
    void oldApiAttachesOnlyToItsOwnOutput() {
        String streaming = " jar $STREAMING_JAR -input in -output out -numReduceTasks 0 -mapper ";
        List<String> first = jobsOf(hadoop + streaming + "cat");

        assertThat(jobsOf(hadoop + streaming + "cat")).hasSize(1).isEqualTo(first);
        assertThat(shell.fail(hadoop + streaming + "sort")).doesNotContain("runs as");
        assertThat(shell.fail(hadoop + "-other" + streaming + "cat")).doesNotContain("runs as");
        assertThat(jobsOf("rm -r out; " + hadoop + streaming + "cat")).isNotEqualTo(first);
        assertThat(shell.succeed("cat out/part-*")).contains("to be or not");

        shell.succeed("rm -r out; " + hadoop + "-other" + streaming + "rev");
        assertThat(shell.fail(hadoop + streaming + "cat")).doesNotContain("runs as");
    }
}
