package dev.jangada.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.text.Utf8;
import dev.jangada.data.Transaction.Mode;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.Principal;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.table.Tables;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * The ownership contract for every storage. Only the owner, an operator or an unauthenticated writer may change an
 * output or a named data set.
 */
public abstract class OwnershipContract {
    static final Principal ANA = new Principal("ana@blue", false);
    static final Principal BOB = new Principal("bob@blue", false);
    private static final Principal OLGA = new Principal("olga@blue", true);
    private static final Storage STORAGE = Storages.byPath();

    /** Returns an unused location. */
    protected abstract String freshPlace();

    /** Each job belongs to its own cluster, so only the storage orders them. */
    private static JobIdentity job(Principal user) {
        return new JobIdentity(UUID.randomUUID().toString(), UUID.randomUUID().toString(), "job-1", user);
    }

    private static Manifest written(String output, Principal user) throws IOException {
        JobIdentity job = job(user);
        OutputArea area = STORAGE.output(output, job);
        area.prepare(true);
        try (PartWriter part = area.createPart("part-r-00000", 0)) {
            part.write(new byte[] {'x', '\n'}, 0, 2);
            return new Manifest(job, "test", List.of(part.commit(1)));
        }
    }

    static void publish(String output, Principal user) throws IOException {
        Manifest manifest = written(output, user);
        STORAGE.output(output, manifest.owner()).publish(manifest);
    }

    private static OutputArea removal(String output, Principal user) throws IOException {
        OutputArea area = STORAGE.output(output, job(user));
        area.prepare(true);
        return area;
    }

    private static String ownerOf(String output) throws IOException {
        assertThat(new Tables(STORAGE).verify(output).isIntact()).isTrue();
        return STORAGE.ancestors(output)
                .get(0)
                .publisher()
                .orElseThrow()
                .principal()
                .name();
    }

    @Test
    void outputIsReplacedOnlyByItsOwnerOrAnOperator() throws IOException {
        String output = freshPlace() + "/out";
        publish(output, ANA);

        for (Principal other : List.of(BOB, new Principal("ana@green", false))) {
            assertThatThrownBy(() -> publish(output, other)).hasMessageContaining("belongs to ana@blue");
        }
        publish(output, ANA);
        assertThat(ownerOf(output)).isEqualTo(ANA.name());
        publish(output, OLGA);
        assertThat(ownerOf(output)).isEqualTo(OLGA.name());
    }

    @Test
    void cleanupKnowsThatItsJobHasPublishedWhateverTheRoleOfItsUser() throws IOException {
        for (Principal user : List.of(Principal.NONE, ANA, OLGA)) {
            String output = freshPlace() + "/out";
            Manifest manifest = written(output, user);
            STORAGE.output(output, manifest.owner()).publish(manifest);

            assertThat(STORAGE.output(output, manifest.owner()).abort())
                    .as("%s", user)
                    .isTrue();
        }
    }

    @Test
    void outputWithoutAnOwnerIsReplacedOnlyByAnOperator() throws IOException {
        String output = freshPlace() + "/out";
        publish(output, Principal.NONE);

        assertThatThrownBy(() -> publish(output, ANA)).hasMessageContaining("has no owner");
        publish(output, OLGA);
    }

    @Test
    void outputThatAppearsWhileAnotherUsersJobRunsStays() throws IOException {
        String output = freshPlace() + "/out";
        Manifest late = written(output, BOB);
        publish(output, ANA);

        OutputArea area = STORAGE.output(output, late.owner());
        assertThatThrownBy(() -> area.publish(late)).isInstanceOf(StorageException.class);
        area.abort();
        assertThat(ownerOf(output)).isEqualTo(ANA.name());
    }

    @Test
    void removalLeavesNothingAndFreesTheName() throws IOException {
        String parent = freshPlace();
        String output = parent + "/out";
        publish(output, ANA);
        assertThatThrownBy(() -> removal(output, BOB)).hasMessageContaining("belongs to ana@blue");
        removal(output, ANA).abort();
        assertThat(ownerOf(output)).isEqualTo(ANA.name());

        OutputArea area = removal(output, ANA);
        assertThat(area.remove()).isTrue();
        assertThat(STORAGE.metadata(parent).names(parent)).isEmpty();

        publish(output, BOB);
        assertThat(area.remove()).as("a late attempt").isFalse();
        assertThat(ownerOf(output)).isEqualTo(BOB.name());
    }

    @Test
    void nothingIsWrittenInsideOrAboveAnotherUsersOutput() throws IOException {
        String parent = freshPlace();
        publish(parent + "/runs", ANA);
        DataSetAddress around = new DataSetAddress(freshPlace(), "x");
        publish(around.warehouse() + "/x/versions", ANA);

        for (String inside : List.of(parent + "/runs/a", parent + "/runs/a/b/")) {
            assertThatThrownBy(() -> OutputNesting.check(inside, BOB, STORAGE))
                    .hasMessageContaining("belongs to ana@blue");
            OutputNesting.check(inside, ANA, STORAGE);
        }
        for (DataSetAddress inside :
                List.of(new DataSetAddress(parent, "runs"), new DataSetAddress(parent + "/runs", "x"), around)) {
            assertThatThrownBy(() -> OutputNesting.check(inside, BOB, STORAGE))
                    .hasMessageContaining("belongs to ana@blue");
            OutputNesting.check(inside, ANA, STORAGE);
        }
        OutputNesting.check(parent + "/runs2", BOB, STORAGE);
        assertThatThrownBy(() -> OutputNesting.check(parent + "/.out.jangada-life-job-1/final/a", BOB, STORAGE))
                .hasMessageContaining("reserved");
        assertThatThrownBy(() -> publish(parent, BOB)).hasMessageContaining("replaces only the output of a single job");
        assertThat(ownerOf(parent + "/runs")).isEqualTo(ANA.name());
    }

    private static TestWriter writer(Warehouse warehouse, Mode mode, Principal user) throws IOException {
        JobIdentity job = job(user);
        Transaction transaction = new Transaction(warehouse.versions("x"), job);
        transaction.prepare(mode, TestWriter.TEXTS);
        try (TableWriter table = new TableWriter(transaction.area(), 0, HashPartition.WHOLE, TestWriter.TEXTS)) {
            table.add(Utf8.of("by"), Utf8.of(user.name()));
            return new TestWriter(new Manifest(job, "test", List.of(table.commit())));
        }
    }

    @Test
    void dataSetKeepsItsOwnerUntilItIsReplacedOrRemoved() throws IOException {
        Warehouse warehouse = Warehouse.at(freshPlace());
        VersionLog log = warehouse.versions("x");
        TestWriter early = writer(warehouse, Mode.APPEND, BOB);
        writer(warehouse, Mode.CREATE, ANA).publish(warehouse);

        assertThatThrownBy(() -> early.publish(warehouse)).hasMessageContaining("belongs to ana@blue");
        early.abort(warehouse);
        writer(warehouse, Mode.APPEND, OLGA).publish(warehouse);
        new Maintenance(log).compact(Duration.ZERO);
        for (Mode mode : Mode.values()) {
            assertThatThrownBy(() -> writer(warehouse, mode, BOB)).hasMessageContaining("belongs to ana@blue");
        }
        assertThatThrownBy(new Transaction(log, job(BOB))::prepareRemoval).hasMessageContaining("belongs to ana@blue");
        for (String directory : VersionLog.DIRECTORIES) {
            assertThatThrownBy(() ->
                            OutputNesting.check(log.directory() + "/" + directory + "/0000000009.json", BOB, STORAGE))
                    .hasMessageContaining("among the files of the data set");
        }

        Transaction removal = new Transaction(log, job(ANA));
        Transaction late = new Transaction(log, job(ANA));
        removal.prepareRemoval();
        late.prepareRemoval();
        assertThat(removal.remove()).isTrue();
        assertThat(STORAGE.metadata(warehouse.location()).names(log.directory() + "/runs"))
                .isEmpty();

        writer(warehouse, Mode.CREATE, BOB).publish(warehouse);
        assertThat(removal.remove()).isFalse();
        assertThatThrownBy(late::remove).hasMessageContaining("belongs to bob@blue");
        late.abort();
        assertThat(TestWriter.all(warehouse)).containsEntry("by", BOB.name());
    }
}
