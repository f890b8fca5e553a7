package dev.jangada.integration.hadoop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.UserShell;
import dev.jangada.storage.support.HadoopInstallation;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs jobs with the jars of the oldest Hadoop that we declare. All other tests use the newest. */
@Tag("processes")
class OldestHadoopIT {
    @TempDir
    private Path directory;

    private UserShell shell;
    private String useOldest;

    @BeforeEach
    void findInstallation() throws IOException {
        Tool.HADOOP_OLDEST.require();
        String home = Tool.HADOOP_OLDEST.directory().toString();
        assertThat(new HadoopInstallation(Map.of("HADOOP_HOME", home))
                        .mapReduce()
                        .version())
                .isEqualTo(HadoopInstallation.OLDEST_VERSION + ".0");
        Path java = Tool.JDK_17.require().resolve("../..").normalize();
        useOldest = "export HADOOP_HOME='" + home + "' HADOOP_JAVA_HOME='" + java + "'; ";
        shell = new UserShell(directory);
        shell.write("in", "raft sail raft\n");
    }

    @Test
    void programsOfBothApisRun() {
        String run = useOldest + "jangada hadoop jar $HADOOP_HOME/programs/hadoop-mapreduce-examples-*.jar ";
        String options = " -Dhadoop.tmp.dir=$PWD/tmp -Dmapreduce.client.completion.pollinterval=100 ";
        shell.succeed(run + "wordcount" + options + "in counts");
        shell.succeed(run.replace("mapreduce-examples", "streaming") + options
                + "-input in -output upper -mapper 'tr a-z A-Z' -reducer cat");

        assertThat(shell.lines("counts")).containsExactly("raft\t2", "sail\t1");
        assertThat(shell.lines("upper")).containsExactly("RAFT SAIL RAFT\t");
    }

    @Test
    void clientForHdfsIsRefusedWithTheRemedy() {
        assertThat(shell.fail(useOldest + "jangada run wordcount in --output hdfs://localhost:1/counts"))
                .contains("Hadoop 3.1.0 does not run on Java", "the client jars of Hadoop 3.4.3 or later");
    }
}
