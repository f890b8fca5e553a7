package dev.jangada.integration.hadoop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.s3server.S3Server;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Hadoop programs that read from S3 with Hadoop's client, and whose output Jangada publishes there. */
@LongForm
@Tag("processes")
class HadoopS3IT {
    private static final String JARS = "export HADOOP_CLASSPATH=$HADOOP_HOME/s3a/*:$(ls '" + ExternalCommand.PROJECT
            + "'/cli/target/dist/lib/*.jar | grep -Ev '/(jangada|logback|slf4j|parquet|avro)[^/]*$' | tr '\\n' :); ";

    @TempDir
    private Path directory;

    @Test
    void outputIsCompleteOrMissing() throws IOException {
        HadoopShell.buildPrograms();
        try (S3Server server = S3Server.start(directory.resolve("s3"))) {
            Map<String, String> variables = server.environment();
            HadoopShell shell = new HadoopShell(directory)
                    .withFastTasks()
                    .set("fs.s3a.endpoint", "http://127.0.0.1:" + server.port())
                    .set("fs.s3a.endpoint.region", "us-east-1")
                    .set("fs.s3a.access.key", String.valueOf(variables.get("AWS_ACCESS_KEY_ID")))
                    .set("fs.s3a.secret.key", String.valueOf(variables.get("AWS_SECRET_ACCESS_KEY")))
                    .set("fs.s3a.aws.credentials.provider", "org.apache.hadoop.fs.s3a.SimpleAWSCredentialsProvider")
                    .set("fs.s3a.path.style.access", "true")
                    .set("fs.s3a.input.stream.type", "classic")
                    .set("fs.s3a.audit.enabled", "false");
            shell.succeed("mkdir in; echo a b > in/0; echo b c > in/1; hadoop jar $PROGRAMS_JAR OldApi in theirs");
            String run = "jangada hadoop jar $PROGRAMS_JAR ";
            shell.succeed(JARS + run + "Misbehaves -Dmode=print -Dprint=x -Dx=b in s3a://bucket/first; " + run
                    + "OldApi in s3a://bucket/ours; " + run + "OldApi s3a://bucket/first second");
            assertThat(shell.tree("s3/data/bucket/ours")).isEqualTo(shell.tree("theirs"));
            assertThat(shell.tree("second")).isEqualTo(Map.of("b/part-00000", "b\t2\n"));
            shell.fail(JARS + run + "Misbehaves -Dmode=collide in s3a://bucket/failed");
            assertThat(shell.tree("s3/data/bucket").keySet()).noneMatch(key -> key.startsWith("failed/"));
        }
    }
}
