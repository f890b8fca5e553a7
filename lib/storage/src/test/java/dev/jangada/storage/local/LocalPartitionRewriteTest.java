package dev.jangada.storage.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocalPartitionRewriteTest extends PartitionRewriteContract {

    @Override
    protected Path directory(Path onThisMachine) {
        return onThisMachine;
    }

    @Test
    void stagingDirectoryOutsideTheTableIsPrivate() throws IOException {
        area(table.resolve("day=1"), next()).prepare(false);

        assertThat(LocalPaths.children(directory))
                .filteredOn(OutputLayout::isStaging)
                .singleElement()
                .satisfies(outer -> assertThat(Files.getPosixFilePermissions(outer))
                        .isEqualTo(PosixFilePermissions.fromString("rwx------")));
    }

    @Test
    void jobForAnotherPartitionRestoresOneThatIsMissing() throws IOException {
        Path output = table.resolve("y=1/m=1");
        publish(output, "old");
        ProcessLocks.clusterStarted("killed");
        for (int step = 0; Files.exists(output); step++) {
            JobIdentity job = new JobIdentity("killed", "killed", "job-1");
            area(output, job).abort();
            isKilled(output, job, step);
        }
        ProcessLocks.clusterEnded("killed");
        assertThatThrownBy(() -> Storages.byPath().list(output.toString())).hasMessageContaining("/replaced/old");

        OutputArea other = area(table.resolve("y=1/m=2"), next());
        other.prepare(false);
        other.abort();

        assertClean(output, OLD);
    }

    @Test
    void tableInAReadOnlyDirectoryIsRewrittenWithMaskedNames() throws IOException {
        Path output = table.resolve("day=1");
        publish(output, "old");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("r-x------"));
        assumeFalse(Files.isWritable(directory), "permissions do not restrict root");
        List<List<String>> seen = new ArrayList<>();

        rewrite(output, next(), "new", step -> seen.add(contents(".*\\.json.*")));

        assertThat(seen).containsOnly(OLD, List.of(), NEW);
        assertClean(output, NEW);
    }
}
