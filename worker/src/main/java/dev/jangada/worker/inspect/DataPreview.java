package dev.jangada.worker.inspect;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import dev.jangada.common.ExternalTable;
import dev.jangada.data.DataSetAddress;
import dev.jangada.data.HashPartition;
import dev.jangada.data.ObjectCursor;
import dev.jangada.data.Schemas;
import dev.jangada.data.Snapshot;
import dev.jangada.data.StoredObject;
import dev.jangada.data.Version;
import dev.jangada.data.Warehouse;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.FormatReader;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskException;
import dev.jangada.formats.RowView;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.DataQuery;
import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.ListDataSetsResponse;
import dev.jangada.protocol.v1.PreviewResponse;
import dev.jangada.protocol.v1.PreviewTable;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.worker.access.PathRights;
import dev.jangada.worker.attempt.Outcomes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lists data sets and reads the first records of outputs. It parses files that jobs have written, so it runs where the
 * code of jobs runs: in an executor, and in the sandbox if there is one.
 */
public final class DataPreview {
    private static final int MAX_DATA_SETS = 1_000;
    private static final int MAX_TABLES = 8;
    private static final int MAX_ROWS = 20;
    private static final int MAX_COLUMNS = 50;
    private static final int MAX_CELL_LENGTH = 200;

    /** The limit for the cells of one table. */
    private static final int MAX_TABLE_LENGTH = 32 << 10;

    /** Many parts can be empty, and each one costs a request to the storage. */
    private static final int MAX_FILES = 50;

    private static final JsonFactory JSON = new JsonFactory();

    private DataPreview() {}

    /** Answers a query, and reports any failure in the answer. May block for as long as the storage does. */
    public static InspectionAnswer answer(DataQuery query) {
        InspectionAnswer.Builder answer = InspectionAnswer.newBuilder();
        try {

            if (query.hasWarehouse()) {
                return answer.setDataSets(list(query)).build();
            }
            Optional<String> refusal = query.hasRights() ? refusalByRights(query) : Optional.empty();
            if (refusal.isPresent()) {
                return refusal(ErrorCode.FORBIDDEN, refusal.get());
            }
            DataSetRef dataSet = query.getDataSet();
            return query.hasDataSet()
                    ? preview(new DataSetAddress(dataSet.getWarehouse(), dataSet.getName()), query)
                    : previewOutput(query);
        } catch (IOException | RuntimeException e) {
            return refusal(ErrorCode.WRONG_STATE, message(e));
        }
    }

    /** Returns an answer that only carries an error. */
    public static InspectionAnswer refusal(ErrorCode code, String message) {
        return InspectionAnswer.newBuilder()
                .setError(Errors.detail(code, message))
                .build();
    }

    private static String message(Exception e) {
        return Outcomes.head(Objects.requireNonNullElse(e.getMessage(), e.toString()), 1_000)
                .replaceFirst("\\.$", "");
    }

    /** Without rights, a user who is no operator may preview only what they own. With rights, those decide. */
    private static boolean mayRead(DataQuery query, String owner) {
        return query.hasRights()
                || query.getPrincipal().isEmpty()
                || owner.isEmpty()
                || owner.equals(query.getPrincipal());
    }

    /** Returns why the grants and the owners keep the caller from the data of a preview. */
    private static Optional<String> refusalByRights(DataQuery query) throws IOException {
        PathRights rights = new PathRights(query.getRights());
        try {
            if (query.hasDataSet()) {
                rights.checkDataSet(query.getDataSet());
            }
            rights.checkRead(query.hasDataSet() ? JobRequests.location(query.getDataSet()) : query.getPath());
            return Optional.empty();
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return Optional.of(message(e));
        }
    }

    private static InspectionAnswer forbidden(String what, String owner) {
        return refusal(
                ErrorCode.FORBIDDEN,
                what + " belongs to " + owner + ", and only its owner or an operator may preview it");
    }

    private static ListDataSetsResponse list(DataQuery query) throws StorageException {
        SortedMap<String, Version> all = Warehouse.at(query.getWarehouse()).list();
        ListDataSetsResponse.Builder list =
                ListDataSetsResponse.newBuilder().setMore(Math.max(0, all.size() - MAX_DATA_SETS));
        PathRights rights = new PathRights(query.getRights());
        all.entrySet().stream().limit(MAX_DATA_SETS).forEach(each -> {
            Version version = each.getValue();
            list.addDataSetsBuilder()
                    .setName(each.getKey())
                    .setOwner(version.owner())
                    .setKeyType(cell(version.schemas().keys().toString()))
                    .setValueType(cell(version.schemas().values().toString()))
                    .setVersion(version.number())
                    .setWrittenAtMillis(version.time().toEpochMilli())
                    .setRecords(version.records())
                    .setBytes(version.bytes())
                    .setRuns(version.runs().size())
                    .setMayPreview(
                            query.hasRights()
                                    ? version.owner().equals(query.getPrincipal())
                                            || rights.isGrantedForReading(query.getWarehouse() + "/" + each.getKey())
                                    : mayRead(query, version.owner()));
        });
        return list.build();
    }

    private static InspectionAnswer preview(DataSetAddress address, DataQuery query) throws StorageException {
        Snapshot dataSet = address.open(Storages.byPath()).snapshot();
        if (!mayRead(query, dataSet.version().owner())) {
            return forbidden("the data set " + address.name(), dataSet.version().owner());
        }
        Schemas schemas = dataSet.schemas();
        Rows rows = new Rows("");
        for (Iterator<HashPartition> parts = dataSet.partitions().iterator(); parts.hasNext() && !rows.isFull(); ) {
            try (ObjectCursor objects = dataSet.scan(parts.next())) {
                for (StoredObject object = objects.next(); object != null && !rows.isFull(); object = objects.next()) {
                    Map<String, String> row = new LinkedHashMap<>();
                    row.put("key", schemas.keys().render(object.key()).toString());
                    row.put("value", schemas.values().render(object.value()).toString());
                    rows.add(row);
                }
            }
        }
        return InspectionAnswer.newBuilder()
                .setPreview(PreviewResponse.newBuilder()
                        .addTables(rows.table())
                        .addTypes("key " + schemas.keys() + ", value " + schemas.values()))
                .build();
    }

    private static InspectionAnswer previewOutput(DataQuery query) throws IOException {
        String path = query.getPath();
        if (ExternalTable.isExternal(path)) {
            return refusal(
                    ErrorCode.WRONG_STATE,
                    "only a job can read the table " + ExternalTable.nameOf(path) + ": query it with jangada sql");
        }
        Storage storage = Storages.byPath();
        Optional<JobIdentity> writer = storage.ancestors(path).get(0).publisher();
        if (writer.isEmpty() && !query.getPrincipal().isEmpty() && !query.hasRights()) {
            return refusal(
                    ErrorCode.WRONG_STATE,
                    "the output at " + path + " is gone, or has no manifest that names its owner. Only an operator may"
                            + " preview an output without a manifest, such as that of a Hadoop job");
        } else if (writer.isPresent()
                && !mayRead(query, writer.get().principal().name())) {
            return forbidden(
                    "the output that is now at " + path,
                    writer.get().principal().name());
        }
        Optional<RowView> view = ServiceLoader.load(RowView.class, DataPreview.class.getClassLoader())
                .findFirst();
        if (view.isEmpty()) {
            return refusal(
                    ErrorCode.WRONG_STATE, "this worker cannot preview files: add jangada-tables to its class path");
        }
        List<InputFile> files;
        try {
            files = storage.list(path, "output");
        } catch (StorageException e) {
            if (writer.isPresent()) {
                throw e;
            }
            return refusal(ErrorCode.WRONG_STATE, "there is no readable output at " + path + " any more");
        }
        Map<String, List<InputFile>> byOutput = new TreeMap<>();
        for (InputFile file : files) {
            String[] names = file.displayName().split("/", -1);
            boolean isNamed = names.length > 2 && !names[1].contains("=");
            byOutput.computeIfAbsent(isNamed ? names[1] : "", name -> new ArrayList<>())
                    .add(file);
        }
        PreviewResponse.Builder preview =
                PreviewResponse.newBuilder().setJob(writer.map(JobIdentity::job).orElse(""));
        byOutput.entrySet().stream()
                .limit(MAX_TABLES)
                .forEach(output -> preview.addTables(table(output.getKey(), output.getValue(), view.get())));
        return InspectionAnswer.newBuilder().setPreview(preview).build();
    }

    private static PreviewTable table(String name, List<InputFile> files, RowView view) {
        Rows rows = new Rows(name);
        for (InputFile file : files.stream()
                .filter(each -> each.length() > 0)
                .limit(MAX_FILES)
                .toList()) {
            Split whole = new Split(0, List.of(FileRange.of(file, 0, file.length())));
            try (FormatReader reader = new FormatReader(view.format(), whole, Storages.byPath(), () -> {})) {
                while (!rows.isFull() && reader.next()) {
                    rows.add(cells(reader.record().toString()));
                }
            } catch (IOException | TaskException | RuntimeException e) {
                return rows.table().toBuilder().setError(message(e)).build();
            }
            if (rows.isFull()) {
                break;
            }
        }
        return rows.table();
    }

    /** Returns the members of a JSON object as text. A line of plain text is divided at its tabs. */
    private static Map<String, String> cells(String row) throws IOException {
        Map<String, String> cells = new LinkedHashMap<>();
        try (JsonParser parser = JSON.createParser(row)) {
            parser.nextToken();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                if (parser.nextToken().isStructStart()) {
                    int begin = (int) parser.currentTokenLocation().getCharOffset();
                    parser.skipChildren();
                    cells.put(name, row.substring(begin, (int)
                            parser.currentLocation().getCharOffset()));
                } else if (name.equals("line") && parser.getText().contains("\t")) {
                    String[] fields = parser.getText().split("\t", MAX_COLUMNS);
                    for (int i = 0; i < fields.length; i++) {
                        cells.put("field " + (i + 1), fields[i]);
                    }
                } else {
                    cells.put(name, parser.getText());
                }
            }
        }
        return cells;
    }

    private static String cell(String text) {
        return text.length() <= MAX_CELL_LENGTH ? text : Outcomes.head(text, MAX_CELL_LENGTH - 1) + "…";
    }

    /** Collects rows whose columns may differ. */
    private static final class Rows {
        private final String name;
        private final Set<String> columns = new LinkedHashSet<>();
        private final List<Map<String, String>> rows = new ArrayList<>();
        private int length;

        Rows(String name) {
            this.name = name;
        }

        boolean isFull() {
            return rows.size() >= MAX_ROWS || length >= MAX_TABLE_LENGTH;
        }

        void add(Map<String, String> row) {
            Map<String, String> kept = new HashMap<>();
            row.forEach((column, value) -> {
                if (columns.contains(column) || (columns.size() < MAX_COLUMNS && columns.add(column))) {
                    kept.put(column, cell(value));
                    length += Math.min(MAX_CELL_LENGTH, value.length());
                }
            });
            rows.add(kept);
        }

        PreviewTable table() {
            PreviewTable.Builder table = PreviewTable.newBuilder().setName(name);
            columns.forEach(column -> table.addColumns(cell(column)));
            rows.forEach(row -> table.addRowsBuilder()
                    .addAllCells(columns.stream()
                            .map(column -> row.getOrDefault(column, ""))
                            .toList()));
            return table.build();
        }
    }
}
