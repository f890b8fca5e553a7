package dev.jangada.chaos.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.jangada.cli.cluster.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

class BedClusterIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void clientOnItsOwnHostRunsAJob() throws IOException {
        TestBed.obstacle().ifPresent(why -> abort("SKIPPED: " + why));
        try (BedCluster cluster = BedCluster.create(directory, new LocalCluster.Size(3, 2, 2, "process"))) {
            cluster.start();
            Path input = Files.writeString(cluster.data().resolve("in"), "to be or not to be\n");
            Path output = cluster.data().resolve("out");
            CommandResult run = cluster.jangada("run", "wordcount", input.toString(), "--output", output.toString());
            assertThat(run.exitCode()).as(run.output()).isZero();
            assertThat(output.resolve("part-r-00000")).hasContent("be\t2\nnot\t1\nor\t1\nto\t2\n");
        }
    }
}
