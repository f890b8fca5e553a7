package dev.jangada.storage.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how jobs handle staging directories that other jobs left next to their output. */
class AbandonedStagingTest {

    private static final JobIdentity EMBEDDED = new JobIdentity("embedded-1", "embedded-1", "job-1");
    private static final JobIdentity NEXT = new JobIdentity("embedded-2", "embedded-2", "job-1");
    private static final JobIdentity FORMER_LIFE = new JobIdentity("c1", "life-1", "job-1");
    private static final JobIdentity THIS_LIFE = new JobIdentity("c1", "life-2", "job-1");

    @TempDir
    private Path directory;

    private Path output;

    @BeforeEach
    void chooseOutput() {
        output = directory.resolve("out");
        ProcessLocks.clusterStarted("embedded-1");
        ProcessLocks.clusterStarted("embedded-2");
    }

    @AfterEach
    void endClusters() {
        ProcessLocks.clusterEnded("embedded-1");
        ProcessLocks.clusterEnded("embedded-2");
    }

    /** A job that is killed at any step of replacing an output leaves either the old or the new output. */
    @ParameterizedTest
    @EnumSource(value = PublishStep.class, mode = EnumSource.Mode.MATCH_NONE, names = ".*(MERGE|MASK).*")
    void deadEmbeddedRunIsClearedAway(PublishStep last) throws IOException {
        publish(new JobIdentity("c0", "life-0", "job-1"), "old\n");
        killedAfter(last, EMBEDDED);
        ProcessLocks.clusterEnded("embedded-1");

        assertThatThrownBy(() -> area(NEXT, output).prepare(false)).hasMessageContaining("give --overwrite");
        assertThat(names()).containsExactly("out");
        boolean isNew =
                EnumSet.range(PublishStep.RENAMED, PublishStep.TRASH_LEFT).contains(last);
        assertThat(output.resolve("part-r-00000")).hasContent(isNew ? "new" : "old");
        publish(NEXT, "next\n");
        assertThat(output.resolve("part-r-00000")).hasContent("next");
        assertThat(names()).containsExactly("out");
    }

    @Test
    void runToAnotherOutputClearsUpToo() throws IOException {
        publish(new JobIdentity("c0", "life-0", "job-1"), "old\n");
        killedAfter(PublishStep.SEALED, EMBEDDED);
        assertThat(output).doesNotExist();
        ProcessLocks.clusterEnded("embedded-1");

        area(NEXT, directory.resolve("other")).prepare(false);

        assertThat(output.resolve("part-r-00000")).hasContent("old");
        assertThat(names()).hasSize(2);
    }

    /** An output that was moved aside has only one copy, so error messages must say where it is. */
    @Test
    void missingInputErrorNamesTheOutputThatWasMovedAside() throws IOException {
        publish(new JobIdentity("c1", "life-1", "job-0"), "old\n");
        killedAfter(PublishStep.SEALED, FORMER_LIFE);
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory);
        Path old = LocalPaths.children(directory).stream()
                .filter(OutputLayout::isStaging)
                .findFirst()
                .orElseThrow()
                .resolve("sealed/old");
        assertThat(old.resolve("part-r-00000")).hasContent("old");

        assertThatThrownBy(() -> Storages.forPath("/").list(output.toString()))
                .hasMessageContaining("a job that was to replace it has left it in " + old);
        assertThatThrownBy(() -> area(new JobIdentity("c1", "life-1", "job-2"), link.resolve("out"))
                        .prepare(false))
                .hasMessageContaining("/sealed/old, the output that it was to replace, back to ")
                .hasMessageContaining("then remove");
    }

    @Test
    void outputThatALivingRunWritesIsRefused() throws IOException {
        area(EMBEDDED, output).prepare(false);

        assertThatThrownBy(() -> area(NEXT, output).prepare(true))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("is being written by job-1 of cluster embedded-1")
                .matches(e -> !((StorageException) e).retryable());
        area(NEXT, directory.resolve("other")).prepare(true);
        assertThat(names()).hasSize(2);
    }

    /** On NFS with nolock, this host gets a lock that a living process on another host holds. */
    @Test
    void freeLockOfAnotherHostProvesNothing() throws IOException {
        killedAfter(PublishStep.PARTS_GATHERED, EMBEDDED);
        ProcessLocks.clusterEnded("embedded-1");
        Path alive = OutputLayout.of(output, "out", EMBEDDED).staging().alive();
        Files.writeString(alive, "5f0c7d1e-boot-of-another-host-0:50");

        publish(NEXT, "next\n");

        assertThat(alive).exists();
    }

    @Test
    void jobOfAnEarlierClusterIncarnationHasEnded() throws IOException {
        killedAfter(PublishStep.PARTS_GATHERED, FORMER_LIFE);

        publish(THIS_LIFE, "next\n");

        assertThat(output.resolve("part-r-00000")).hasContent("next");
        assertThat(names()).containsExactly("out");
    }

    /** Masters run jobs with the same path string one at a time, but different strings can name the same directory. */
    @Test
    void earlierJobWithTheSameOutputPathHasEnded() throws IOException {
        JobIdentity second = new JobIdentity("c1", "life-1", "job-2");
        killedAfter(PublishStep.PARTS_GATHERED, FORMER_LIFE);
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory);

        assertThatThrownBy(() -> area(second, link.resolve("out")).prepare(false))
                .hasMessageContaining("is being written by job-1");
        Files.delete(link);
        area(second, output).prepare(false);
        assertThatThrownBy(() -> area(FORMER_LIFE, output).prepare(false))
                .as("an attempt of a job that is over")
                .hasMessageContaining("is being written by job-2");
    }

    @Test
    void stagingOfAnotherClusterIsNeitherTouchedNorUsed() throws IOException {
        killedAfter(PublishStep.PARTS_GATHERED, new JobIdentity("c2", "life-1", "job-1"));
        List<String> before = names();

        publish(THIS_LIFE, "next\n");

        assertThat(output.resolve("part-r-00000")).hasContent("next");
        assertThat(names()).containsAll(before).hasSize(before.size() + 1);
    }

    /** Simulates a killed publisher: its changes stay, and its locks are released. */
    private void killedAfter(PublishStep last, JobIdentity job) throws IOException {
        PublishStep.Observer killer = step -> {
            if (step == last || (last == PublishStep.TRASH_LEFT && step == PublishStep.TRASHED)) {
                throw new Kill();
            }
        };
        OutputArea area = new LocalOutputArea(OutputLayout.of(output, output.toString(), job), killer);
        area.prepare(true);
        List<PartSummary> parts = write(area, "new\n");
        try {
            area.publish(new Manifest(job, "test", parts));
        } catch (Kill e) {
            assertThat(Set.of(PublishStep.values())).contains(last);
        }
    }

    private static final class Kill extends Error {
        private static final long serialVersionUID = 1L;
    }

    private void publish(JobIdentity job, String text) throws IOException {
        OutputArea area = area(job, output);
        area.prepare(true);
        area.publish(new Manifest(job, "test", write(area, text)));
    }

    private static List<PartSummary> write(OutputArea area, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        try (PartWriter writer = area.createPart("part-r-00000", 1);
                PartFiles files = area.createFiles("part-r-00001", 1)) {
            writer.write(bytes, 0, bytes.length);
            files.append(text.strip(), "", 1, bytes, bytes.length);
            return List.of(writer.commit(1), files.commit());
        }
    }

    private static OutputArea area(JobIdentity job, Path output) throws StorageException {
        return Storages.forPath("/").output(output.toString(), job);
    }

    private List<String> names() throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.map(child -> child.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }
}
