package dev.jangada.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.UserShell;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests an installation without the plugins that {@code docs/architecture.md} calls optional. None of them uses
 * another.
 */
class OptionalPluginsIT {
    @Test
    void commandRunsAJobWithoutThemAndRefusesWhatNeedsThem(@TempDir Path directory) throws IOException {
        Path home = Installations.ofThisBuild(directory.resolve("home"));
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(
                home.resolve("lib"), "jangada-{sql,storage-s3,storage-hadoop,iceberg,jdbc}-*.jar")) {
            for (Path jar : jars) {
                Files.delete(jar);
            }
        }
        Installations.skipTraining(home);
        UserShell shell = new UserShell(directory);
        shell.write("words", "raft sail raft\n");

        shell.succeed(
                "home/bin/jangada --help && home/bin/jangada run $EXAMPLES/WordCount.java words --output counts &&"
                        + " cat counts/part-* > printed");

        assertThat(shell.read("printed")).isEqualTo("raft\t2\nsail\t1\n");
        for (String command :
                new String[] {"sql 'SELECT 1'", "run wordcount s3://bucket/words", "run wordcount hdfs://host/words"}) {
            ExternalCommand refused = ExternalCommand.run(shell.command("home/bin/jangada " + command));
            assertThat(refused.code()).as(refused.out()).isNotZero();
            assertThat(refused.out()).doesNotContain("NoClassDefFoundError", "internal error");
        }
    }
}
