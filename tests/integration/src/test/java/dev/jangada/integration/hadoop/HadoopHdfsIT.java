package dev.jangada.integration.hadoop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.storage.HdfsServer;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs Hadoop programs whose default file system is HDFS. */
@Timeout(3_600)
@LongForm
@Tag("processes")
class HadoopHdfsIT {
    /** The number of records of 100 bytes to sort. Set {@code -Djangada.tera.records=50000000} for 5 GB. */
    private static final long RECORDS = Long.getLong("jangada.tera.records", 200_000);

    @TempDir
    private static Path directory;

    private static HadoopShell shell;

    @BeforeAll
    static void start() throws IOException {
        HadoopShell.buildPrograms();
        shell = new HadoopShell(directory.resolve("user"))
                .set("fs.defaultFS", HdfsServer.shared().root())
                .set("dfs.replication", "1");
    }

    @Test
    void teraSortIsValid() {
        String run = "jangada hadoop jar $EXAMPLES_JAR ";
        shell.succeed(run + "teragen -Dmapreduce.job.maps=4 " + RECORDS + " gen");
        shell.succeed(run + "terasort -Dmapreduce.job.reduces=4 gen sorted");
        shell.succeed(run + "teravalidate sorted report");
        shell.succeed("HADOOP_CLASSPATH=$EXAMPLES_JAR jangada hadoop"
                + " org.apache.hadoop.examples.terasort.TeraChecksum gen sum");
        shell.succeed("hadoop fs -get report sum .");
        String checksum = shell.files().lines("sum").get(0);
        assertThat(shell.files().lines("report")).containsExactly("checksum\t" + checksum);
        assertThat(shell.succeed(
                        "hadoop fs -du -s 'sorted/part-*' 2>/dev/null | awk '{n += $1} END {printf \"%.0f\", n}'"))
                .isEqualTo(String.valueOf(100 * RECORDS));
    }

    @Test
    void sideFilesAndCacheFiles() throws IOException {
        shell.succeed("mkdir d; echo a b > 0; echo b c > 1; echo two > 2; echo three > d/3; tar -czf a.tgz d");
        shell.succeed("hadoop fs -mkdir -p in; hadoop fs -put 0 1 2 in");
        shell.succeed("hadoop jar $PROGRAMS_JAR ManyOutputs in/0 in/1 theirs; jangada hadoop jar $PROGRAMS_JAR"
                + " ManyOutputs in/0 in/1 ours");
        shell.succeed("jangada hadoop jar $PROGRAMS_JAR CacheReader -files 0#first -archives a.tgz#packed -libjars"
                + " $LIBRARY_JAR in/2 in/0 cached");
        shell.succeed("hadoop fs -get theirs ours cached .");
        assertThat(shell.tree("ours")).isEqualTo(shell.tree("theirs"));
        assertThat(shell.files().lines("cached")).containsExactly("a b two two three library");
    }
}
