package dev.jangada.worker.inspect;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.jangada.engine.input.FileScan;
import dev.jangada.engine.input.FormatReader;
import dev.jangada.engine.task.TaskException;
import dev.jangada.formats.RowView;
import dev.jangada.protocol.v1.PreviewTable;
import dev.jangada.storage.InputFile;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Divides the first lines that {@code jangada cat} prints for a table into cells. It never converts a value. */
final class FilePreview {
    /** Many parts can be without rows, and each one costs a request to the storage. */
    private static final int MAX_FILES = 50;

    /** The only member of a line of plain text. */
    private static final String LINE = "line";

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private FilePreview() {}

    /** Returns the first rows of the files of one table. A failure ends the rows, and is reported beside them. */
    static PreviewTable.Builder of(List<InputFile> files, RowView view) {
        PreviewRows rows = new PreviewRows();
        Map<String, String> types = Map.of();
        try {
            FileScan.Surveyed table = new FileScan(files).survey(view.format());
            types = view.types(table.survey());
            for (InputFile file : table.files().stream().limit(MAX_FILES).toList()) {
                try (FormatReader reader = table.open(file)) { // It opens nothing before its first row.
                    while (!rows.hasMore() && reader.next()) {
                        rows.add(cells(reader.record().toString(), types.isEmpty()));
                    }
                }
            }
            PreviewTable.Builder preview = rows.table(types);
            return rows.hasMore() || table.files().size() <= MAX_FILES
                    ? preview
                    : preview.addGaps("Only the first " + MAX_FILES + " of "
                            + table.files().size() + " files were read.");
        } catch (IOException | TaskException | RuntimeException e) {
            return rows.table(types).setError(DataPreview.message(e));
        }
    }

    /** Returns the members of a JSON object as text. A line of plain text is divided at its tabs. */
    private static Map<String, @Nullable String> cells(String row, boolean isPlainText) throws IOException {
        Map<String, @Nullable String> cells = new LinkedHashMap<>();
        try (JsonParser parser = JSON.createParser(row)) {
            parser.nextToken();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                JsonToken value = parser.nextToken();
                if (value.isStructStart()) {
                    int begin = (int) parser.currentTokenLocation().getCharOffset();
                    parser.skipChildren();
                    cells.put(name, row.substring(begin, (int)
                            parser.currentLocation().getCharOffset()));
                } else if (isPlainText && name.equals(LINE) && parser.getText().contains("\t")) {
                    String[] fields = parser.getText().split("\t", -1);
                    for (int i = 0; i < fields.length; i++) {
                        cells.put("field " + (i + 1), fields[i]);
                    }
                } else {
                    cells.put(name, value == JsonToken.VALUE_NULL ? null : parser.getText());
                }
            }
        }
        return cells;
    }
}
