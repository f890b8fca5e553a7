package dev.jangada.integration.iceberg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.integration.support.CommitContract;
import dev.jangada.integration.support.ExternalJob;
import dev.jangada.integration.support.FaultProxy;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.routing.Storages;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class IcebergCommitIT extends CommitContract {
    @RegisterExtension
    static final Catalogs catalogs = new Catalogs();

    @Override
    protected FaultProxy proxy() {
        return catalogs.proxy();
    }

    @Override
    protected String location(String table, boolean isThroughProxy) {
        return "iceberg://" + (isThroughProxy ? "faulty" : "rest") + "/db/" + table;
    }

    /** Takes each id from the statistics of its file, which must exist. */
    @Override
    protected List<Long> ids(String table) throws IOException {
        if (!catalogs.rest().tableExists(TableIdentifier.of("db", table))) {
            return List.of();
        }
        List<Long> ids = new ArrayList<>();
        try (CloseableIterable<FileScanTask> tasks =
                catalogs.load(table).newScan().includeColumnStats().planFiles()) {
            for (FileScanTask task : tasks) {
                assertThat(Path.of(task.file().location())).hasSize(task.file().fileSizeInBytes());
                ids.add(Conversions.fromByteBuffer(
                        Types.LongType.get(), task.file().lowerBounds().get(1)));
            }
        }
        return ids.stream().sorted().toList();
    }

    @Test
    void publisherThatWakesAfterItsSnapshotHasExpiredAddsNothingAndDeletesNothing() throws Exception {
        String table = newTable();
        append(table, 1);
        String location = location(table, false) + "?append";
        ExternalJob job = new ExternalJob(false, warehouse);
        Manifest parts = job.write(location, 2);
        job.at(location).publish(parts);
        append(table, 3);
        catalogs.load(table).expireSnapshots().expireOlderThan(Long.MAX_VALUE).commit();

        assertThatThrownBy(() -> job.at(location).publish(parts)).hasMessageContaining("Cannot tell whether");
        assertThatThrownBy(() -> job.at(location).abort()).hasMessageContaining("Cannot tell whether");

        assertThat(ids(table)).containsExactly(1L, 2L, 3L);
    }

    @Test
    @LongForm
    void rollbackOfAConflictLetsNoAbortedJobCommit() throws Exception {
        for (int request = 0; ; request++) {
            String table = newTable();
            append(table, 1);
            long base = catalogs.load(table).currentSnapshot().snapshotId();
            ExternalJob job = new ExternalJob(true, warehouse);
            Manifest parts = job.write(location(table, false), 2);
            FaultProxy.Fault fault = proxy().plan(request, false);
            CompletableFuture<Boolean> first = publishing(job.at(location(table, true)), parts);
            CompletableFuture.anyOf(fault.reached(), first).join();
            if (ids(table).contains(2L)) {
                fault.release();
                first.join();
                assertThat(request).as("the requests before the commit").isGreaterThan(2);
                return;
            }

            append(table, 5);
            assertThat(job.at(location(table, false)).abort()).contains(false);
            catalogs.load(table).manageSnapshots().rollbackTo(base).commit();
            fault.release();

            assertThat(first.join()).as("a commit at request %d", request).isFalse();
            assertThat(ids(table)).containsExactly(1L);
        }
    }

    @Test
    void expiryOfThePinnedSnapshotAloneHarmsNoJob() throws Exception {
        String table = newTable();
        append(table, 1);
        String location = location(table, false) + "?append";
        ExternalJob job = new ExternalJob(false, warehouse);
        Manifest parts = job.write(location, 2);
        append(table, 3);
        catalogs.load(table).expireSnapshots().expireOlderThan(Long.MAX_VALUE).commit();

        job.at(location).publish(parts);

        assertThat(ids(table)).containsExactly(1L, 2L, 3L);
    }

    @Test
    void writersOfACatalogWithoutAServerEachCommitOnce() throws Exception {
        String location = "iceberg://local/db/race?append";
        ExternalJob first = new ExternalJob(false, warehouse);
        first.at(location).publish(first.write(location, 0));
        List<Callable<Object>> publishers = new ArrayList<>();
        for (long id = 1; id <= 3; id++) {
            ExternalJob job = new ExternalJob(false, warehouse);
            Manifest parts = job.write(location, id);
            publishers.addAll(Collections.nCopies(2, () -> job.at(location).publish(parts)));
        }

        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Object> each : threads.invokeAll(publishers)) {
                each.get();
            }
        }

        assertThat(Storages.byPath().list("iceberg://local/db/race")).hasSize(4);
        assertThat(catalogs.local().resolve("db/race/metadata/v4.metadata.json"))
                .exists();
    }
}
