package dev.jangada.worker.inspect;

import dev.jangada.common.ExternalTable;
import dev.jangada.data.DataSetAddress;
import dev.jangada.data.HashPartition;
import dev.jangada.data.ObjectCursor;
import dev.jangada.data.Schemas;
import dev.jangada.data.Snapshot;
import dev.jangada.data.StoredObject;
import dev.jangada.data.Version;
import dev.jangada.data.Warehouse;
import dev.jangada.engine.input.FileScan;
import dev.jangada.formats.RowView;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.DataQuery;
import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.ListDataSetsResponse;
import dev.jangada.protocol.v1.PreviewResponse;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.worker.access.PathRights;
import dev.jangada.worker.attempt.Outcomes;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lists data sets and reads the first records of outputs. It parses files that jobs have written, so it runs where the
 * code of jobs runs: in an executor, and in the sandbox if there is one.
 */
public final class DataPreview {
    private static final int MAX_DATA_SETS = 1_000;
    private static final int MAX_TABLES = 8;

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

    static String message(Exception e) {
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
                    .setKeyType(PreviewRows.shortened(version.schemas().keys().toString()))
                    .setValueType(
                            PreviewRows.shortened(version.schemas().values().toString()))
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
        PreviewRows rows = new PreviewRows();
        for (Iterator<HashPartition> parts = dataSet.partitions().iterator(); parts.hasNext() && !rows.hasMore(); ) {
            try (ObjectCursor objects = dataSet.scan(parts.next())) {
                for (StoredObject object = objects.next(); object != null && !rows.hasMore(); object = objects.next()) {
                    Map<String, @Nullable String> row = new LinkedHashMap<>();
                    row.put("key", schemas.keys().render(object.key()).toString());
                    row.put("value", schemas.values().render(object.value()).toString());
                    rows.add(row);
                }
            }
        }
        return InspectionAnswer.newBuilder()
                .setPreview(PreviewResponse.newBuilder()
                        .addTables(rows.table(Map.of()))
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
            files = storage.list(path, path);
        } catch (StorageException e) {
            if (writer.isPresent()) {
                throw e;
            }
            return refusal(ErrorCode.WRONG_STATE, "there is no readable output at " + path + " any more");
        }
        PreviewResponse.Builder preview = tables(path, files, view.get());
        return InspectionAnswer.newBuilder()
                .setPreview(preview.setJob(writer.map(JobIdentity::job).orElse("")))
                .build();
    }

    private static PreviewResponse.Builder tables(String path, List<InputFile> files, RowView view) {
        int depth = FileScan.tableOf(path.replaceFirst("/*$", "/")).size();
        Map<String, List<InputFile>> byName = files.stream()
                .collect(Collectors.groupingBy(
                        file -> FileScan.tableOf(file.displayName()).stream()
                                .skip(depth)
                                .collect(Collectors.joining("/")),
                        TreeMap::new,
                        Collectors.toList()));
        PreviewResponse.Builder preview = PreviewResponse.newBuilder();
        byName.entrySet().stream()
                .limit(MAX_TABLES)
                .forEach(table -> preview.addTables(
                        FilePreview.of(table.getValue(), view).setName(PreviewRows.shortened(table.getKey()))));
        if (byName.size() > MAX_TABLES) {
            preview.addGaps("Only the first " + MAX_TABLES + " of " + byName.size() + " tables are shown.");
        }
        return preview;
    }
}
