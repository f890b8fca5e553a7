package dev.jangada.iceberg.write;

import java.util.Optional;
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
 * @param schema its columns as Iceberg's JSON, or empty
 * @param spec its partitions in the same way
 */
record Pin(String uuid, @Nullable Long snapshot, String schema, String spec) {
    static final Pin MISSING = new Pin("", null, "", "");

    static Pin of(Table table) {
        Snapshot current = table.currentSnapshot();
        return new Pin(
                table.uuid().toString(),
                current == null ? null : current.snapshotId(),
                SchemaParser.toJson(table.schema()),
                PartitionSpecParser.toJson(table.spec()));
    }

    /** Returns the partitions with their schema, or empty if the job creates the table. */
    Optional<PartitionSpec> layout() {
        return uuid.isEmpty() ? Optional.empty() : Optional.of(layout(schema, spec));
    }

    static PartitionSpec layout(String schema, String spec) {
        return PartitionSpecParser.fromJson(SchemaParser.fromJson(schema), spec);
    }
}
