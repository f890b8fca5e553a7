package dev.jangada.storage.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartTree;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.table.Tables;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests trees and outputs with other files on a file system. */
public class LocalPartTreeTest extends PartTreeContract {

    @TempDir
    private Path temporary;

    private Path directory;
    private Path output;

    @BeforeEach
    void chooseOutput() throws IOException {
        directory = directory(temporary);
        output = directory.resolve("out");
    }

    /** Returns an empty directory that will be the output's parent. */
    protected Path directory(Path onThisMachine) throws IOException {
        return onThisMachine;
    }

    @Test
    void emptyDirectoryIsReplacedWithOneRename() throws IOException {
        Manifest manifest = prepareWithOtherFiles();
        clear();
        Files.createDirectory(output);
        List<PublishStep> steps = new ArrayList<>();
        area(steps::add).withOtherFiles().publish(manifest);
        assertThat(steps).contains(PublishStep.RENAMED).doesNotContain(PublishStep.MERGE_STARTED);
        assertThat(new Tables(storage()).verify(output()).damages()).isEmpty();
    }

    @Test
    void fileThatAppearsJustBeforeTheRenameLeadsToAMerge() throws IOException {
        Manifest manifest = prepareWithOtherFiles();
        Path aside = Files.move(output, directory.resolve("aside"));
        area(step -> {
                    if (step == PublishStep.SEALED) {
                        assertThatCode(() -> Files.move(aside, output)).doesNotThrowAnyException();
                    }
                })
                .withOtherFiles()
                .publish(manifest);
        assertMerged();
    }

    @Test
    void fileOfTheSameNameIsReplaced() throws IOException {
        put("part-00000", "o");
        put(".part-00000.crc", "stale");
        put("old/added", "o");
        area(JOB).withOtherFiles().publish(prepareWithOtherFiles());
        assertMerged();
        assertThat(LocalPaths.children(directory)).hasSize(1);
    }

    @Test
    void obstacleFailsAMergeBeforeAnythingIsVisible() throws IOException {
        for (String obstacle : List.of("part-00000/below", "new/x", "old/_manifest")) {
            Manifest manifest = prepareWithOtherFiles();
            put(obstacle, "precious");
            Map<String, String> before = files();
            assertRefused(() -> area(JOB).withOtherFiles().publish(manifest), "move it away");
            assertThat(area(JOB).withOtherFiles().abort()).isFalse();
            assertThat(files()).isEqualTo(before);
            clear();
        }
    }

    @Test
    void symbolicLinksAreNotFollowed() throws IOException {
        assumeThat(directory.getFileSystem()).isEqualTo(FileSystems.getDefault());
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        Manifest manifest = prepareWithOtherFiles();
        OutputArea area = area(JOB).withOtherFiles();
        try (PartTree tree = area.createTree("part-m-00009", 1)) {
            Files.createSymbolicLink(resolve(tree.location()).resolve("link"), elsewhere);
            assertRefused(() -> tree.commit(1), "link", "symbolic link");
        }
        Files.createSymbolicLink(output.resolve("new"), elsewhere);
        assertRefused(() -> area.publish(manifest), "new is not a directory");
        assertThat(elsewhere).isEmptyDirectory();
    }

    @Test
    void fileThatGrowsAfterTheCommitIsNotPublished() throws IOException {
        OutputArea area = prepared(area(JOB));
        try (PartTree tree = area.createTree("part-m-00000", 1)) {
            fill(tree, Map.of("a/b", "x"));
            PartSummary part = tree.commit(1).orElseThrow();
            fill(tree, Map.of("a/b", "longer"));
            assertRefused(() -> area.publish(manifest(part)), "a/b has 6 bytes");
        }
        assertThat(files()).isEmpty();
    }

    @Test
    void delayedAttemptRemovesWhatItHasRecreated() throws IOException {
        OutputArea area = prepared(area(JOB));
        try (PartTree tree = area.createTree("part-m-00000", 1)) {
            area.abort();
            fill(tree, Map.of("a/b", "late"));
            assertThat(area.isPrepared()).isFalse();
            assertRefused(() -> area.createTree("part-m-00001", 1), "has ended");
            assertRefused(() -> area.withOtherFiles().publish(manifest()), "has ended");
            assertRefused(() -> tree.commit(1), "has ended");
        }
        assertThat(LocalPaths.children(directory)).isEmpty();
    }

    @Override
    protected int rounds() {
        return directory.getFileSystem() == FileSystems.getDefault() ? 50 : super.rounds();
    }

    @Override
    protected Storage storage() {
        return Storages.byPath();
    }

    @Override
    protected String output() {
        return output.toString();
    }

    @Override
    protected OutputArea observed(Runnable afterStep) throws IOException {
        return area(step -> afterStep.run());
    }

    private OutputArea area(PublishStep.Observer observer) throws StorageException {
        return new LocalOutputArea(OutputLayout.of(output, output(), JOB), observer);
    }

    @Override
    protected Path resolve(String location) {
        assertThat(location).startsWith(directory + "/.out.jangada-");
        return directory.getFileSystem().getPath(location);
    }

    @Override
    protected void put(String name, String content) throws IOException {
        Path file = output.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    @Override
    protected void delete(String name) throws IOException {
        Files.deleteIfExists(output.resolve(name));
    }

    /** An empty directory in the output counts as a file, so that the tests notice it. */
    @Override
    protected Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        if (Files.exists(output)) {
            try (Stream<Path> paths = Files.walk(output)) {
                for (Path path : paths.toList()) {
                    String name = output.relativize(path).toString();
                    if (Files.isRegularFile(path)) {
                        files.put(name, Files.readString(path));
                    } else if (LocalPaths.isEmptyDirectory(path)) {
                        files.put(name + "/", "");
                    }
                }
            }
        }
        return files;
    }

    @Override
    protected void clear() throws IOException {
        FileTrees.delete(output);
    }
}
