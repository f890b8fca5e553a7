package dev.jangada.storage.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.Principal;
import dev.jangada.storage.Storage;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.local.LocalStorage;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalTableCommitTest extends TableCommitContract {
    @TempDir
    private Path directory;

    @Override
    protected TestTable newTable() throws IOException {
        return new TestTable(LocalStorage.INSTANCE, Files.createTempDirectory(directory, "lake") + "/events");
    }

    @Override
    protected Storage intercepted(Runnable before) {
        return new LocalStorage(new InterceptedFiles(LocalPaths.RESOLVER, operation -> before.run()));
    }

    @Override
    protected List<String> leftOver(TestTable table) throws IOException {
        return LocalPaths.children(Path.of(table.root()).getParent()).stream()
                .map(path -> path.getFileName().toString())
                .filter(name -> !name.equals("events"))
                .toList();
    }

    @Override
    protected int stride() {
        return 47;
    }

    @Test
    void tableThatWouldBreakIsLeftAsItIs() throws IOException {
        TestTable table = newTable();
        table.writeWhole("", "first", "day=1", "day=2");
        Manifest other = table.written("new", "day=3");
        Files.writeString(Path.of(table.root(), "day=2/notes.txt"), "mine");

        assertThatThrownBy(() -> table.commit(other.owner()).publish(other, (name, file) -> Optional.of("it differs")))
                .hasMessageContainingAll("day=1/part-r-00000.parquet", "because it differs");
        assertThatThrownBy(() -> table.replace("new", "country=BR")).hasMessageContaining("partitioned by day");
        assertThatThrownBy(() -> table.replace("new", "day=1/hour=2")).hasMessageContaining("partitioned by day");
        assertThatThrownBy(() -> table.replace("new", "day=2")).hasMessageContaining("it holds day=2/notes.txt");
        assertThatThrownBy(
                        () -> table.publish(table.written(TestTable.nextJob(), List.of("day=1"), false, "x", "day=3")))
                .hasMessageContaining("not among the partitions");

        Files.delete(Path.of(table.root(), "day=2/notes.txt"));
        assertThat(table.read()).containsExactly("day=1 first", "day=2 first");
        assertThat(Path.of(table.root(), ChangeLog.DIRECTORY)).doesNotExist();
    }

    @Test
    void dayThatWasDeletedByHandIsWrittenAgainOrDropped() throws IOException {
        TestTable table = newTable();
        table.writeWhole("", "first", "day=1", "day=2", "day=3");
        FileTrees.delete(Path.of(table.root(), "day=1"));
        FileTrees.delete(Path.of(table.root(), "day=2"));
        assertThatThrownBy(table::read).hasMessageContaining("jangada output remove " + table.root() + "/day=1");

        table.remove("day=1");
        table.writeWhole("/day=2", "by hand", "");

        assertThat(table.read()).containsExactly("day=2 by hand", "day=3 first");
        table.writeWhole("", "rebuilt", "day=1");
        assertThat(table.read()).containsExactly("day=1 rebuilt");
    }

    @Test
    void onlyTheOwnerChangesATable() throws IOException {
        TestTable table = newTable();
        JobIdentity ana = new JobIdentity("c", "life", TestTable.nextJob().job(), new Principal("ana", false));
        JobIdentity bob = new JobIdentity("c", "life", TestTable.nextJob().job(), new Principal("bob", false));
        Manifest early = table.written(bob, List.of(), false, "bob", "day=2");
        table.publish(table.written(ana, List.of(), false, "ana", "day=1"));

        assertThatThrownBy(() -> table.publish(early)).hasMessageContaining("belongs to ana");
        assertThatThrownBy(() -> table.written(bob, List.of("day=1"), false, ""))
                .hasMessageContaining("belongs to ana");
        assertThat(table.read()).containsExactly("day=1 ana");
    }

    @Test
    void changeTakesTheSameOperationsInATableOfAnySize() throws IOException {
        // The number of the pieces of a manifest varies by one or two.
        assertThat(operationsWith(60)).isCloseTo(operationsWith(6), within(10));
    }

    private int operationsWith(int days) throws IOException {
        TestTable table = newTable();
        table.replace(
                "old", IntStream.range(0, days).mapToObj(day -> "day=" + day).toArray(String[]::new));
        table.replace("old", "day=1");
        Manifest job = table.written("new", "day=2");
        AtomicInteger reads = new AtomicInteger();
        new TestTable(
                        new LocalStorage(new InterceptedFiles(
                                LocalPaths.RESOLVER, operation -> reads.addAndGet(operation.equals("read") ? 1 : 0))),
                        table.root())
                .publish(job);
        return reads.get();
    }

    @Test
    @LongForm
    void logIsBoundedAndAJobThatOutlivesItFails() throws IOException {
        TestTable table = newTable();
        Manifest slow = table.written("slow", "day=2");
        for (int i = 0; i < ChangeLog.KEPT + 5; i++) {
            table.replace("v" + i, "day=1");
        }

        assertThat(table.storage().table(table.root()).logNames()).hasSize(2 * ChangeLog.KEPT);
        assertThatThrownBy(() -> table.publish(slow)).hasMessageContaining("400 other jobs");
    }
}
