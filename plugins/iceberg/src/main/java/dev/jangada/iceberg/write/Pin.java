package dev.jangada.iceberg.write;

import java.util.Objects;
import java.util.Optional;
import org.apache.iceberg.HistoryEntry;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.PartitionSpecParser;
import org.apache.iceberg.SchemaParser;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.jspecify.annotations.Nullable;

/**
 * The state of a table when a job began.
 *
 * @param uuid empty if the table did not exist
 * @param snapshot the id of its current snapshot, or null if it had none
 * @param changedMillis when that snapshot became the current one, by the table's own log
 * @param schema its columns as Iceberg's JSON, or empty
 * @param spec its partitions in the same way
 */
record Pin(String uuid, @Nullable Long snapshot, long changedMillis, String schema, String spec) {
    static final Pin MISSING = new Pin("", null, 0, "", "");

    static Pin of(Table table) {
        Snapshot current = table.currentSnapshot();
        return new Pin(
                table.uuid().toString(),
                current == null ? null : current.snapshotId(),
                table.history().isEmpty() ? 0 : table.history().getLast().timestampMillis(),
                SchemaParser.toJson(table.schema()),
                PartitionSpecParser.toJson(table.spec()));
    }

    /** Returns whether the job began after this entry of the table's log, and before the next. */
    boolean isOf(HistoryEntry entry) {
        return Objects.equals(snapshot, entry.snapshotId()) && entry.timestampMillis() == changedMillis;
    }

    /** Returns the partitions with their schema, or empty if the job creates the table. */
    Optional<PartitionSpec> layout() {
        return uuid.isEmpty() ? Optional.empty() : Optional.of(layout(schema, spec));
    }

    static PartitionSpec layout(String schema, String spec) {
        return PartitionSpecParser.fromJson(SchemaParser.fromJson(schema), spec);
    }
}
