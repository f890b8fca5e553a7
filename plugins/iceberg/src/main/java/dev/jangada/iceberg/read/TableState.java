package dev.jangada.iceberg.read;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.iceberg.catalog.Failures;
import dev.jangada.iceberg.catalog.StorageFileIo;
import dev.jangada.iceberg.catalog.TableName;
import dev.jangada.iceberg.catalog.TablePlace;
import dev.jangada.iceberg.types.IcebergTypes;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.tables.model.TableMapping;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.TableScan;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.mapping.MappedField;
import org.apache.iceberg.mapping.NameMapping;
import org.apache.iceberg.mapping.NameMappingParser;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.util.SnapshotUtil;
import org.jspecify.annotations.Nullable;

/**
 * One snapshot of a table, which is read without its catalog. Immutable.
 *
 * @param name the location of the table
 * @param metadata the file that held the state of the table when it was listed
 * @param snapshot the id of the snapshot, or null if the table has none
 * @param schema the id of the schema with which it is read
 */
record TableState(String name, String metadata, @Nullable Long snapshot, int schema) {

    /** A task opens many files of the same few tables. */
    private static final Map<TableState, Loaded> LOADED = Collections.synchronizedMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<TableState, Loaded> eldest) {
            return size() > 16;
        }
    });

    /**
     * The table, and its columns for the reader of Parquet.
     *
     * @param scan the scan of the snapshot
     */
    record Loaded(Table table, Schema schema, TableMapping.Field root, TableScan scan) {
        /** Returns the columns to which the scan binds names. They differ from {@link #schema} only for a branch. */
        Schema scanned() {
            return scan.schema();
        }
    }

    /** Returns the snapshot that a name asks for. A tag or an id has the columns of its time, as in other engines. */
    static TableState current(TableName name) throws StorageException {
        String metadata = TablePlace.of(name).metadata();
        Table table = open(name.toString(), metadata);
        String wanted = name.snapshot();
        Snapshot snapshot = wanted.isEmpty()
                ? table.currentSnapshot()
                : wanted.matches("-?[0-9]{1,19}") ? table.snapshot(Long.parseLong(wanted)) : table.snapshot(wanted);
        if (snapshot == null && !wanted.isEmpty()) {
            throw StorageException.permanent(
                    name + " has no snapshot, tag or branch " + wanted + ". A snapshot may have expired.");
        }
        boolean isBranch = wanted.isEmpty()
                || (table.refs().containsKey(wanted) && table.refs().get(wanted).isBranch());
        Schema schema =
                isBranch || snapshot == null ? table.schema() : SnapshotUtil.schemaFor(table, snapshot.snapshotId());
        return new TableState(
                name.toString(), metadata, snapshot == null ? null : snapshot.snapshotId(), schema.schemaId());
    }

    private static Table open(String name, String metadata) {
        return new BaseTable(new StaticTableOperations(metadata, new StorageFileIo()), name);
    }

    Loaded load() throws StorageException {
        Loaded known = LOADED.get(this);
        if (known == null) {
            known = Failures.explaining(name, this::read);
            LOADED.put(this, known);
        }
        return known;
    }

    private Loaded read() throws StorageException {
        Table table = open(name, metadata);
        if (table.properties().containsKey(TableProperties.ENCRYPTION_TABLE_KEY)) {
            throw unsupported("is encrypted", "read it with an engine that has its keys");
        }
        Schema columns = Objects.requireNonNull(table.schemas().get(schema));
        NameMapping aliases =
                NameMappingParser.fromJson(table.properties().getOrDefault(TableProperties.DEFAULT_NAME_MAPPING, "[]"));
        try {
            return new Loaded(
                    table, columns, field(NestedField.required(-1, "", columns.asStruct()), aliases), scan(table));
        } catch (JobDefinitionException e) {
            throw StorageException.permanent("Cannot read " + name + ": " + e.getMessage() + ".", e);
        }
    }

    private TableScan scan(Table table) {
        Snapshot current = table.currentSnapshot();
        boolean isCurrent = current != null
                && Objects.equals(snapshot, current.snapshotId())
                && schema == table.schema().schemaId();
        return snapshot == null || isCurrent ? table.newScan() : table.newScan().useSnapshot(snapshot);
    }

    private static TableMapping.Field field(NestedField field, NameMapping aliases) {
        MappedField mapped = aliases.find(field.fieldId());
        return new TableMapping.Field(
                field.fieldId(),
                field.name(),
                IcebergTypes.shape(field.type(), field.isOptional(), field.name()),
                mapped == null ? Set.of() : mapped.names(),
                field.type().isNestedType()
                        ? field.type().asNestedType().fields().stream()
                                .map(child -> field(child, aliases))
                                .toList()
                        : List.of());
    }

    /** Returns the data files that may have a row that satisfies a filter, the oldest first. */
    List<FileScanTask> files(Expression filter) throws StorageException {
        Loaded loaded = load();
        return Failures.explaining(name, () -> {
            List<FileScanTask> tasks = new ArrayList<>();
            if (snapshot != null) {
                try (CloseableIterable<FileScanTask> planned =
                        loaded.scan().filter(filter).planFiles()) {
                    for (FileScanTask task : planned) {
                        StorageRetries.reportProgress();
                        tasks.add(task);
                    }
                }
            }
            tasks.sort(Comparator.comparing((FileScanTask task) ->
                            Objects.requireNonNullElse(task.file().dataSequenceNumber(), 0L))
                    .thenComparing(task -> task.file().location()));
            return tasks;
        });
    }

    /** Returns the name under which users see a data file. Its directories must not look like columns. */
    String displayName(Table table, String file) {
        String root = StorageFileIo.path(table.location()) + "/";
        String path = StorageFileIo.path(file);
        return name + "/" + (path.startsWith(root) ? path.substring(root.length()) : path).replace("=", "%3D");
    }

    StorageException unsupported(String what, String remedy) {
        return StorageException.permanent(name + " " + what + ", which is not supported: " + remedy + ".");
    }
}
