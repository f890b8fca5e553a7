package dev.jangada.sql.result;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.Codec;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.staged.StageTask;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.RecordedTypes;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.SqlText;
import dev.jangada.sql.duck.SqlType;
import dev.jangada.sql.duck.TypeKind;
import dev.jangada.sql.job.Guesses;
import dev.jangada.sql.job.ResultSink;
import dev.jangada.tables.csv.SpreadsheetText;
import dev.jangada.tables.model.DetectedValues;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Lets DuckDB write each part of the output, and emits its {@link PartBlocks}.
 *
 * @param id parquet, csv or json
 * @param options the further options of DuckDB's writer, as SQL by their names, and {@link #SPREADSHEET}
 */
public record FileResult(String id, SortedMap<String, String> options, Guesses guesses)
        implements ResultSink, WriteFormat<Utf8> {
    /** A text that may be read back as a number, a date or a truth value; see {@link DetectedValues}. */
    private static final String LOOKS_TYPED = "'(?i)^\\s*([-.0-9]|(true|false|nan|inf|infinity)\\s*$)'";

    /** Our own option, for CSV that a person opens. */
    public static final String SPREADSHEET = "spreadsheet";

    public FileResult(String id, SortedMap<String, String> options) {
        this(id, options, Guesses.NONE);
    }

    @Override
    public boolean writesText() {
        return !isParquet();
    }

    @Override
    public FileResult knowing(Guesses known) {
        return new FileResult(id, options, known);
    }

    /** A reader detects the type of such a column again, so it is neither marked nor recorded as text. */
    private boolean hasKeptTimes(Column column) {
        return guesses.keptTexts().contains(column.name());
    }

    private boolean isParquet() {
        return id.equals("parquet");
    }

    /** Writes the rows of a query to a file, and returns their number. */
    private long copy(Duck duck, String query, List<Column> columns, Path file) throws IOException {
        if (isParquet()) {
            return duck.copyToParquet(
                    "SELECT " + Column.select(columns, column -> column.exported(new SqlType("DECIMAL(38, 0)")))
                            + " FROM (" + query + ")",
                    file,
                    "COMPRESSION " + options.getOrDefault("compression", "zstd"));
        }
        String rows =
                "SELECT " + SqlText.list(columns, column -> field(column, columns.size() == 1) + " AS " + name(column))
                        + " FROM (" + query + ")";
        SortedMap<String, String> all = new TreeMap<>(options);
        if (all.remove(SPREADSHEET) != null) {
            all.put("force_quote", "*"); // A spreadsheet may split a field at another separator.
        }
        List<Column> texts = columns.stream()
                .filter(column -> column.type().is(TypeKind.VARCHAR) && !hasKeptTimes(column))
                .toList();
        if (id.equals("csv") && !texts.isEmpty() && !all.containsKey("force_quote")) {
            // Quotes mark such text, as in the files that Java and Python write.
            duck.rows("CREATE TEMP TABLE __result AS " + rows);
            rows = "FROM __result";
            List<String> found = duck.rows("SELECT "
                            + SqlText.list(
                                    texts,
                                    column -> "bool_or(regexp_matches(" + column.sql() + ", " + LOOKS_TYPED + "))")
                            + " FROM __result")
                    .get(0);
            List<Column> quoted = IntStream.range(0, texts.size())
                    .filter(i -> found.get(i).equals("true"))
                    .mapToObj(texts::get)
                    .toList();
            if (!quoted.isEmpty()) {
                all.put("force_quote", "(" + SqlText.list(quoted, Column::sql) + ")");
            }
        }
        all.put("format", id);
        return duck.copy(rows, file, SqlText.list(all.entrySet(), option -> option.getKey() + " " + option.getValue()));
    }

    private boolean isForSpreadsheet() {
        return options.containsKey(SPREADSHEET);
    }

    private String name(Column column) {
        return SqlText.identifier(isForSpreadsheet() ? SpreadsheetText.of(column.name()) : column.name());
    }

    /** Returns the value to write for a column of CSV or JSON. */
    private String field(Column column, boolean isOnlyColumn) {
        String value = column.type().withBase64(column.sql());
        TypeKind kind = column.type().kind();
        String text = "CAST(" + value + " AS VARCHAR)";
        if (isForSpreadsheet() && !kind.isNumber() && !kind.isDateOrTime()) {
            return "CASE WHEN regexp_matches(%1$s, %2$s) AND NOT regexp_full_match(%1$s, %3$s) THEN '''' || %1$s ELSE %1$s END"
                    .formatted(
                            text, SqlText.literal(SpreadsheetText.FORMULA), SqlText.literal(SpreadsheetText.NEGATIVE));
        }
        // A missing value would be a blank line, which most readers skip. DuckDB writes an empty text in quotes.
        boolean avoidsBlankLine = id.equals("csv")
                && isOnlyColumn
                && (kind.isNumber() || kind.isDateOrTime() || kind == TypeKind.BOOLEAN)
                && Collections.disjoint(options.keySet(), List.of("nullstr", "dateformat", "timestampformat"));
        return avoidsBlankLine ? "coalesce(" + text + ", '')" : value;
    }

    @Override
    public void check(Duck duck, List<Column> columns) throws IOException {
        Column.checkExport(isParquet() ? columns : List.of());
    }

    @Override
    public long write(Duck duck, String query, List<Column> columns, StageTask task) throws Exception {
        Path file = duck.newFile();
        long rows = copy(duck, query, columns, file);
        if (rows == 0 && guesses.lacksTypes() && isParquet()) {
            return 0; // Its schema would differ from that of the days with rows.
        } else if (!isParquet()) {
            PartBlocks.emit(recordedTypes(duck, columns), task);
        }
        String start = isForSpreadsheet() ? SpreadsheetText.BYTE_ORDER_MARK : "";
        PartBlocks.emit(start, file, rows, block -> {
            if (id.equals("csv")) {
                checkText(block.bytes(), block.length());
            }
            task.emit(block);
        });
        return rows;
    }

    /** Readers take a file with a NUL for a binary one. */
    private static void checkText(byte[] record, int end) throws FormatException {
        int found = ByteScan.find(record, Long.BYTES, end, (byte) 0);
        if (found < end) {
            throw new FormatException("cannot write the output: a value has a NUL character, which CSV cannot hold, in "
                    + PrintableText.quoted(record, Math.max(Long.BYTES, found - 40), Math.min(end, found + 40))
                    + ": remove it with replace(text, chr(0), ''), or write JSON or Parquet");
        }
    }

    private RecordedTypes recordedTypes(Duck duck, List<Column> columns) throws IOException {
        RecordedTypes types = new RecordedTypes();
        boolean hasHeader = true;
        if (id.equals("csv")) {
            List<String> layout = duck.rows("SELECT replace(%s, '\\t', chr(9)), (%s)::BOOLEAN"
                            .formatted(
                                    options.getOrDefault("delimiter", "','"), options.getOrDefault("header", "true")))
                    .get(0);
            hasHeader = layout.get(1).equals("true");
            if (layout.get(0).length() == 1) {
                types.addCsvLayout(layout.get(0).charAt(0), hasHeader);
            }
        }
        // A reader numbers the columns of a file without a header.
        String numbered = "column%0" + String.valueOf(columns.size() - 1).length() + "d";
        for (int i = 0; i < columns.size(); i++) {
            String name = hasHeader ? columns.get(i).name() : String.format(Locale.ROOT, numbered, i);
            if (!hasKeptTimes(columns.get(i))) {
                columns.get(i).type().record(RecordedTypes.Path.ROW.member(name), types);
            }
        }
        return types;
    }

    @Override
    public String extension() {
        boolean hasTabs = List.of("'\t'", "'\\t'").contains(options.getOrDefault("delimiter", ""));
        return (hasTabs ? ".tsv." : ".") + id;
    }

    @Override
    public Optional<WriteFormat<Utf8>> withCodec(Codec codec) {
        if (isParquet() && codec != Codec.ZSTD) {
            throw new JobDefinitionException("a query compresses Parquet with zstd: remove --compress");
        }
        return isParquet() ? Optional.of(this) : Optional.empty();
    }

    @Override
    public Writer<Utf8> open(OutputStream part, Type<Utf8> type) {
        return new PartBlocks(part);
    }
}
