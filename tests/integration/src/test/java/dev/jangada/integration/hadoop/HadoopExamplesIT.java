package dev.jangada.integration.hadoop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the programs that come with Hadoop on an embedded cluster. */
@Tag("processes")
class HadoopExamplesIT {
    @TempDir
    private Path directory;

    @Test
    void commandHadoopSubmitsWithOneSetting() throws IOException {
        HadoopShell shell = new HadoopShell(directory);
        Object expected = Program.WORD_COUNT.runLocally(shell);
        String printed = shell.succeed("HADOOP_CLASSPATH=$(jangada hadoop classpath) hadoop jar $EXAMPLES_JAR wordcount"
                + " -Dmapreduce.framework.name=jangada -Dmapreduce.job.reduces=3 in out");
        assertThat(printed).contains("(word count) runs as job-1");
        assertThat(Program.WORD_COUNT.result(shell, printed)).isEqualTo(expected);
    }

    /**
     * {@link HadoopFaultIT} runs all programs on a cluster. Here they only need to differ in how they use the embedded
     * cluster: with several jobs, with a job that fails, and with a main class that is not in a jar argument.
     */
    @ParameterizedTest
    @EnumSource(names = {"GREP", "FAIL", "MR_BENCH"})
    @LongForm
    void resultEqualsThatOfTheLocalRunner(Program program) throws IOException {
        HadoopShell shell = new HadoopShell(directory);
        Object expected = program.runLocally(shell);
        String printed = shell.succeed(program.script("jangada hadoop"));
        assertThat(printed).contains(program == Program.FAIL ? "Intentional map failure" : "runs as job-1");
        assertThat(program.result(shell, printed)).as(printed).isEqualTo(expected);
        shell.assertNoStagingIsLeft();
    }
}
