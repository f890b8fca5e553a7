package dev.jangada.integration.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.UserShell;
import dev.jangada.s3server.S3Server;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs one small job with the command {@code jangada} for the main plugins that need only Java. */
@Tag("processes")
class PluginsSmokeIT {
    @TempDir
    private Path directory;

    private UserShell shell;

    @BeforeEach
    void writeInput() throws IOException {
        shell = new UserShell(directory);
        shell.write("words", "raft\nsail\nraft\n");
    }

    @Test
    void queryTurnsCsvIntoParquetInS3() throws IOException {
        shell.write("sales.csv", "customer,cents\nana,100\nrui,5\nana,20\n");
        try (S3Server s3 = S3Server.start(directory.resolve("s3"))) {
            ProcessBuilder command = shell.command("""
                    jangada sql 'SELECT customer, sum(cents) FROM t GROUP BY ALL' t=sales.csv --output s3://bucket/sums
                    jangada cat s3://bucket/sums
                    """);
            command.environment().putAll(s3.environment());
            ExternalCommand ran = ExternalCommand.run(command);

            assertThat(ran.code()).as(ran.out()).isZero();
            assertThat(ran.out()).containsPattern("ana\\D+120").containsPattern("rui\\D+5");
        }
    }

    @Test
    void streamingJobRunsCommands() {
        shell.succeed("jangada stream words --mapper 'tr a-z A-Z' --reducer count --output out");

        assertThat(shell.lines("out")).containsExactlyInAnyOrder("RAFT\t2", "SAIL\t1");
    }

    @Test
    void compiledHadoopJobRuns() {
        shell.succeed("jangada hadoop jar $HADOOP_HOME/programs/hadoop-mapreduce-examples.jar wordcount"
                + " -Dhadoop.tmp.dir=$PWD/tmp -Dmapreduce.client.completion.pollinterval=100 words out");

        assertThat(shell.lines("out")).containsExactly("raft\t2", "sail\t1");
    }
}
