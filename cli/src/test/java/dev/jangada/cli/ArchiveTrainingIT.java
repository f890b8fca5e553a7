package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher ignores a failed training run, so without this test commands would only become slower. */
class ArchiveTrainingIT {
    @Test
    void everyCommandOfTheTrainingSucceeds(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("log");
        Path work = Files.createDirectory(directory.resolve("work"));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String jar = "target/dist/lib/jangada-cli.jar";
        ProcessBuilder builder = new ProcessBuilder(
                java, "-XX:TieredStopAtLevel=1", "-cp", jar, ArchiveTraining.class.getName(), work.toString());
        builder.environment().keySet().removeIf(name -> name.startsWith("JANGADA_"));
        Process training =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertThat(training.onExit()).succeedsWithin(Timeouts.LONG);
        } finally {
            training.destroyForcibly();
        }

        assertThat(training.exitValue()).as(Files.readString(log)).isZero();
        assertThat(work.resolve("tables/from-parquet")).isNotEmptyDirectory();
    }
}
