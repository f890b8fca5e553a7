package dev.jangada.iceberg.write;

import dev.jangada.common.ExternalTable;
import dev.jangada.storage.table.PartitionChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.SnapshotChanges;
import org.apache.iceberg.Table;

/** Compares the files that a job's snapshot has removed and added. The counts include rows that delete files hide. */
final class ReplacedRows {
    private ReplacedRows() {}

    static List<PartitionChange> of(Table table, String tag) {
        return IcebergCommit.find(table, tag)
                .map(snapshot ->
                        SnapshotChanges.builderFor(table).snapshot(snapshot).build())
                .map(files -> PartitionChange.between(
                        records(table, files.removedDataFiles()), records(table, files.addedDataFiles())))
                .orElse(List.of());
    }

    private static Map<String, Long> records(Table table, Iterable<DataFile> files) {
        Map<String, Long> records = new HashMap<>();
        for (DataFile file : files) {
            PartitionSpec spec = Objects.requireNonNull(table.specs().get(file.specId()));
            String name = spec.isPartitioned()
                    ? ExternalTable.decoded(
                            spec.partitionToPath(file.partition()).replace('+', ' '))
                    : "all rows";
            records.merge(name, file.recordCount(), Long::sum);
        }
        return records;
    }
}
