package dev.jangada.scripts.table;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.formats.TextFormat;
import dev.jangada.tables.avro.AvroFormat;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.detect.DetectedFormat;
import dev.jangada.tables.inspect.JsonView;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.parquet.ParquetFormat;
import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.Optional;

/**
 * Reads the rows of table files as JSON objects, as {@code jangada cat} does, but lets several tasks share a file.
 *
 * @param id the name and options of the format
 * @param view converts the rows
 * @param keepsText whether files other than Parquet and Avro are read as plain lines
 */
public record JsonRows(String id, JsonView view, boolean keepsText) implements ReadFormat<Utf8> {
    /** Reads Parquet and Avro files as JSON, and all other files as lines. */
    public static final JsonRows TEXT_OR_BINARY =
            new JsonRows("text-or-rows", of("table", CsvDialect.DEFAULT).view, true);

    /**
     * Returns the format with a name.
     *
     * @param format {@code csv}, {@code json}, {@code parquet}, {@code avro}, or {@code table} to detect it for each
     *     file
     */
    public static JsonRows of(String format, CsvDialect csv) {
        DetectedFormat detected = new DetectedFormat(csv);
        FileFormat chosen = switch (format) {
            case "csv" -> csv;
            case "json" -> JsonFormat.INSTANCE;
            case "parquet" -> ParquetFormat.INSTANCE;
            case "avro" -> AvroFormat.INSTANCE;
            case "table" -> detected;
            default -> throw new IllegalArgumentException("unknown input format '" + format + "'");
        };
        return new JsonRows(
                "rows(" + chosen.id() + ")",
                new JsonView(detected, format.equals("table") ? Optional.empty() : Optional.of(chosen)),
                false);
    }

    /** Returns this format with tags for the types that JSON lacks. Rows of JSON files are then passed on unchecked. */
    public JsonRows typed() {
        return new JsonRows(id + "+typed", new JsonView(view.formats(), view.given(), true), keepsText);
    }

    private boolean isText(String fileName) {
        return keepsText && !fileName.endsWith(".parquet") && !fileName.endsWith(".avro");
    }

    /** A detected format refuses a file that it does not recognize. */
    private FileFormat format() {
        return view.given().orElse(view.formats());
    }

    @Override
    public Type<Utf8> type() {
        return Type.TEXT;
    }

    @Override
    public boolean canSplit(InputRange file) throws IOException {
        return isText(file.fileName()) ? TextFormat.LINES.canSplit(file) : format().canSplit(file);
    }

    @Override
    public Splitting splitting() {
        return keepsText || format().hasIndependentLines() ? Splitting.LINES : Splitting.BYTES;
    }

    @Override
    public boolean readsSequentially(String fileName) {
        return format().readsSequentially(fileName);
    }

    @Override
    public List<ListedFile> select(List<ListedFile> files) throws FormatException {
        for (ListedFile file : files) {
            if (file.length() == 0 && !format().allowsEmpty(file.name())) {
                throw new FormatException("file " + file.name() + " is empty, so it is truncated or is still being"
                        + " written: restore it, or remove it from the input");
            }
        }
        return files;
    }

    @Override
    public Reader<Utf8> open(InputRange range) throws IOException {
        if (isText(range.fileName())) {
            return TextFormat.LINES.open(range);
        } else if (view.isTyped() && view.given().equals(Optional.of(JsonFormat.INSTANCE))) {
            return JsonFormat.rows(range);
        } else if (view.formatOf(range).isEmpty()) {
            boolean unused = view.formats().canSplit(range); // Throws, and names the supported formats.
        }
        return view.open(range);
    }
}
