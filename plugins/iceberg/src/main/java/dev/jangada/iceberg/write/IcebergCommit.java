package dev.jangada.iceberg.write;

import dev.jangada.iceberg.catalog.OpenCatalog;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.external.ExternalTarget;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.iceberg.AppendFiles;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.MetricsConfig;
import org.apache.iceberg.OverwriteFiles;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.ValidationException;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.util.SnapshotUtil;
import org.jspecify.annotations.Nullable;

/** One publisher's try to commit the files of a job. Used once, by one thread. */
final class IcebergCommit {
    /** Each try is repeated by Iceberg too, as often as the table's properties say. */
    private static final int MAX_TRIES = 5;

    private final ExternalTarget.Request request;
    private final Pin pin;
    private final List<WrittenFile> files;

    IcebergCommit(ExternalTarget.Request request, Pin pin, List<WrittenFile> files) {
        this.request = request;
        this.pin = pin;
        this.files = files;
    }

    /** Returns the snapshot of a job. */
    static Optional<Snapshot> find(Table table, String tag) {
        return StreamSupport.stream(table.snapshots().spliterator(), false)
                .filter(snapshot -> HistoryCheck.isOf(tag, snapshot))
                .findFirst();
    }

    private HistoryCheck check(Table table) {
        return new HistoryCheck(request.job().tag(), pin, table);
    }

    /**
     * Commits, unless the table has the commit already. Only a fresh look at the table decides, never a reply.
     *
     * @return why no publisher of this job can ever commit, or empty if one has
     * @throws IOException if the outcome is unknown
     */
    Optional<String> run(OpenCatalog catalog) throws IOException {
        Optional<String> conflict = Optional.empty();
        for (int tries = 0; tries <= MAX_TRIES; tries++) {
            BaseTable table = catalog.load().orElse(null);
            if (table != null && find(table, request.job().tag()).isPresent()) {
                return Optional.empty();
            }
            checkOutcomeIsKnown(table);
            if (conflict.isPresent()) {
                return conflict;
            } else if (tries < MAX_TRIES) {
                try {
                    conflict = table == null ? create(catalog) : change(table);
                } catch (ValidationException e) {
                    conflict = Optional.of(explain(e));
                } catch (CommitFailedException | AlreadyExistsException e) {
                    StorageRetries.reportProgress(); // Another writer was faster.
                }
            }
        }
        throw StorageException.temporary(
                "Other writers keep changing " + request.table().name() + ".", null);
    }

    /** The job's snapshot could have been among those that are gone. */
    private void checkOutcomeIsKnown(@Nullable Table table) throws StorageException {
        boolean isSame = pin.uuid().isEmpty()
                || (table != null && table.uuid().toString().equals(pin.uuid()));
        if (!isSame || (table != null && !check(table).validate(SnapshotUtil.currentAncestors(table)))) {
            throw StorageException.permanent(
                    "Cannot tell whether " + request.table().name() + " has the rows of this"
                            + " job, so its files stay: since the job began, "
                            + (isSame
                                    ? "newer snapshots have expired, or the table was rolled back"
                                    : "the table was dropped or renamed")
                            + ". Look for the rows before you run it again.");
        }
    }

    private static String explain(ValidationException e) {
        return String.valueOf(e.getMessage()).startsWith("Cannot delete file where some")
                ? "a file from before a change of its partitions has rows both inside and outside those that the job"
                        + " replaces. Compact the table, and run the job again (" + e.getMessage() + ")"
                : "another writer has changed the rows that the job replaces since it began. Run it again ("
                        + e.getMessage() + ")";
    }

    private Optional<String> create(OpenCatalog catalog) {
        if (files.isEmpty()) {
            return Optional.of("the job has no rows, so the columns of the new table are unknown");
        }
        PartitionSpec layout = files.getFirst().layout();
        Transaction creation = catalog.create(layout.schema(), layout);
        Table table = creation.table();
        if (!table.schema().sameSchema(layout.schema()) || !table.spec().compatibleWith(layout)) {
            return Optional.of("its catalog has changed the columns of the new table. Create the table first");
        }
        append(table, dataFiles(table, table.spec(), layout.schema()));
        creation.commitTransaction();
        return Optional.empty();
    }

    private Optional<String> change(Table table) {
        PartitionSpec pinned = pin.layout().orElse(null);
        if (pinned == null) {
            return Optional.of("another writer has created the table since the job began. Run it again");
        }
        Partitions partitions =
                new Partitions(Objects.requireNonNull(table.specs().get(pinned.specId())));
        List<DataFile> added = dataFiles(table, partitions.spec(), pinned.schema());
        if (!request.overwrites() && request.replaced().isEmpty()) {
            append(table, added);
            return Optional.empty();
        }
        Expression replaced = request.replaced()
                .map(named -> partitions.rowsOf(replaced(partitions, named), table.schema()))
                .orElse(Expressions.alwaysTrue());
        OverwriteFiles overwrite = table.newOverwrite()
                .overwriteByRowFilter(replaced)
                .conflictDetectionFilter(replaced)
                .validateNoConflictingData()
                .validateNoConflictingDeletes();
        Optional.ofNullable(pin.snapshot()).ifPresent(overwrite::validateFromSnapshot);
        added.forEach(overwrite::addFile);
        commit(table, overwrite);
        return Optional.empty();
    }

    private List<List<@Nullable Object>> replaced(Partitions partitions, List<String> named) {
        return (named.isEmpty()
                        ? withRows().map(file -> file.partition(partitions))
                        : named.stream().map(partitions::named))
                .distinct()
                .toList();
    }

    private Stream<WrittenFile> withRows() {
        return files.stream().filter(file -> file.summary().rows() > 0);
    }

    private List<DataFile> dataFiles(Table table, PartitionSpec spec, Schema written) {
        MetricsConfig metrics = MetricsConfig.forTable(table);
        return withRows()
                .map(file -> file.describe(new Partitions(spec), written, metrics))
                .toList();
    }

    private void append(Table table, List<DataFile> added) {
        AppendFiles append = table.newAppend();
        added.forEach(append::appendFile);
        commit(table, append);
    }

    private void commit(Table table, SnapshotUpdate<?> update) {
        update.set(HistoryCheck.TAG, request.job().tag());
        update.validateWith(check(table));
        update.commit();
    }
}
