package dev.jangada.storage.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartTree;
import dev.jangada.storage.Principal;
import dev.jangada.storage.fs.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job controls the files of its attempts. It must not lead its publisher, which has more rights, to other data. */
@EnabledOnOs(OS.LINUX)
class HostileJobTest {
    private static final JobIdentity BOB = new JobIdentity("c", "life", "job-1", new Principal("bob@ca", false));

    @TempDir
    private Path root;

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    @Test
    void publisherTakesNoFileThroughALink() throws IOException {
        Path victim = write(root.resolve("ana/part"), "data");
        OutputArea area = LocalStorage.INSTANCE.output(root + "/out", BOB);
        area.prepare(false);
        try (PartTree tree = area.createTree("part-m-00000", 0)) {
            Path own = Path.of(tree.location());
            write(own.resolve("part"), "data");
            Manifest manifest = new Manifest(BOB, "test", List.of(tree.commit(1).orElseThrow()));
            FileTrees.delete(own);
            Files.createSymbolicLink(own, victim.getParent());

            assertThatThrownBy(() -> area.publish(manifest)).hasMessageContaining("with a link");
        }
        area.abort();
        assertThat(victim).hasContent("data");
    }

    @ParameterizedTest
    @ValueSource(strings = {"counts/versions/0000000002.json", ".out.jangada-life-job-2/final/part-r-00000"})
    void mergeChangesNoDataSetAndNoRunningJob(String name) throws IOException {
        Files.createDirectories(root.resolve("home/counts/writers"));
        Path victim = write(root.resolve("home").resolve(name), "data");
        OutputArea area = LocalStorage.INSTANCE.output(root + "/home", BOB).withOtherFiles();
        area.prepare(false);
        try (PartTree tree = area.createTree("part-m-00000", 0)) {
            write(Path.of(tree.location(), name), "forged");
            Manifest manifest = new Manifest(BOB, "test", List.of(tree.commit(1).orElseThrow()));

            assertThatThrownBy(() -> area.publish(manifest)).hasMessageContaining("a data set or of a running job");
        }
        assertThat(victim).hasContent("data");
    }
}
