package dev.jangada.sql.table;

import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.staged.Size;
import dev.jangada.api.staged.StagePlanning;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.SqlText;
import dev.jangada.sql.duck.TypeKind;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.detect.DetectedFormat;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.parquet.ParquetExcerpt;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets DuckDB detect the schema of a table from copies of the parts that it would sample itself. Used once, by one
 * thread.
 */
public final class SchemaDetector {
    static final int MAX_LINE_BYTES = 16 << 20;

    /** The options that DuckDB detects for a CSV file, in the order of the columns that {@link #sniff} selects. */
    private static final List<ReaderOption> DIALECT = List.of(
            ReaderOption.DELIM,
            ReaderOption.QUOTE,
            ReaderOption.ESCAPE,
            ReaderOption.COMMENT,
            ReaderOption.SKIP,
            ReaderOption.HEADER,
            ReaderOption.DATEFORMAT,
            ReaderOption.TIMESTAMPFORMAT);

    /** What DuckDB reports for a character of the dialect that a file does not use. */
    private static final String NO_CHARACTER = "(empty)";

    /** DuckDB samples at most this many files. */
    private static final int SAMPLED_FILES = 32;

    /**
     * Only the first Parquet file decides the schema. The others are for estimates, and are spread evenly up to the
     * last.
     */
    private static final int SAMPLED_FOOTERS = 8;

    private static final TableSplitting FORMAT = new TableSplitting(Optional.empty(), new BitSet());

    private final Duck duck;
    private final StagePlanning planning;
    private final String name;
    private final String input;
    private final TableOptions given;
    private final List<Path> samples = new ArrayList<>();
    private ReaderOptions options;
    private Table.Kind kind = Table.Kind.PARQUET;
    private Size sampled = Size.ZERO;
    private boolean hasQuotes;
    private boolean quotesAreAssumed;

    /**
     * Whether a CSV field has a space before its opening quote. Only DuckDB takes that for a quote, and the splitter
     * does not.
     */
    private boolean hasPaddedQuotes;

    /** The sample that has the JSON lines of all files after the first ones. */
    private @Nullable Path merged;

    /**
     * What DuckDB has detected in a CSV file.
     *
     * @param values a value for each option of {@link #DIALECT}, which is empty if DuckDB reports none
     * @param columns the names of the columns, separated by commas
     */
    private record Sniffed(List<String> values, String columns) {
        String value(ReaderOption option) {
            return values.get(DIALECT.indexOf(option));
        }

        boolean uses(ReaderOption option) {
            return !value(option).isEmpty() && !value(option).equals(NO_CHARACTER);
        }
    }

    /** Prepares the survey of an input, with the user's options for it. */
    public SchemaDetector(Duck duck, StagePlanning planning, String name, String input, TableOptions given) {
        this.input = input;
        this.duck = duck;
        this.planning = planning;
        this.name = name;
        this.given = given;
        this.options = given.reader();
    }

    /** Reads the samples and returns the table. */
    public Table run() throws Exception {
        List<ListedFile> files = planning.files(input);
        int[] filled = IntStream.range(0, files.size())
                .filter(i -> files.get(i).length() > 0)
                .toArray();
        if (filled.length == 0) {
            throw new FormatException("the table " + name
                    + " has no file with any content, so its columns are unknown: check its path, or write"
                    + " it as Parquet if it is a result that may be empty");
        }
        planning.open(input, filled[0], FORMAT, file -> kind = kindOf(file));
        for (ListedFile file : files) {
            if (kind == Table.Kind.PARQUET && file.length() == 0) {
                throw new FormatException("file " + file.name()
                        + " is empty, so it is truncated or is still being written: restore it, or remove"
                        + " it from the input");
            }
        }
        boolean readsAll = given.isOn(ReaderOption.UNION_BY_NAME) || given.samplesAllRows() || hidesOtherDialects();
        boolean isParquet = kind == Table.Kind.PARQUET;
        int count = Math.min(filled.length, readsAll ? filled.length : isParquet ? SAMPLED_FOOTERS : SAMPLED_FILES);
        for (int i = 0; i < count; i++) {
            int index = isParquet ? (int) ((filled.length - 1L) * i / Math.max(1, count - 1)) : i;
            planning.open(input, filled[index], FORMAT, this::sample);
        }
        ReaderOptions sampling = options;
        if (kind == Table.Kind.JSON && readsAll) {
            sampling = options.with(ReaderOption.MAXIMUM_SAMPLE_FILES, "-1");
        } else if (kind == Table.Kind.CSV && given.samplesAllRows()) {
            sampling = options.with(ReaderOption.FILES_TO_SNIFF, "-1");
        }
        String detected = Table.reader(kind, samples, sampling);
        List<Column> stored = duck.describe("FROM " + detected);
        String header = kind == Table.Kind.CSV ? fixDialect(stored) : "";
        List<String> declared = declared(stored);
        List<String> undetected = kind == Table.Kind.CSV ? undetected(stored, declared) : List.of();
        options = options.withoutAll(option -> option.use() == ReaderOption.Use.DETECTION);
        if (kind == Table.Kind.JSON) {
            fixJsonLayout(detected, stored);
        }
        long bytes = files.stream().mapToLong(ListedFile::length).sum();
        Size size = new Size((long) ((double) sampled.rows() * bytes / Math.max(1, sampled.bytes())), bytes);
        return new Table(
                name,
                kind,
                stored,
                declared,
                undetected,
                fromPaths(files),
                size,
                files.size(),
                options,
                header,
                !hasPaddedQuotes && !given.isOn(ReaderOption.IGNORE_ERRORS),
                quotesAreAssumed);
    }

    private List<Column> fromPaths(List<ListedFile> files) throws IOException {
        List<Column> fromPaths = new ArrayList<>(given.addsFileName() ? List.of(PathColumns.FILE_NAME) : List.of());
        if (given.usesDirectories()) {
            List<String> names = files.stream().map(ListedFile::name).toList();
            fromPaths.addAll(new PathColumns(duck, names).detect(given.directoryTypes()));
        }
        return fromPaths;
    }

    /**
     * Returns the names of the columns whose types are given. The option {@code types} is a struct, or a list for the
     * first columns.
     */
    private List<String> declared(List<Column> stored) throws IOException {
        Stream<String> names = stored.stream().map(Column::name);
        String types = given.reader().value(ReaderOption.TYPES).orElse(null);
        if (given.has(ReaderOption.COLUMNS)) {
            return names.toList();
        } else if (types == null) {
            return List.of();
        }
        // Only a table function takes a name such as "VARCHAR" for text, as the reader does.
        String from = " FROM repeat(" + types + ", 1)";
        if (types.startsWith("[")) {
            return names.limit(Long.parseLong(duck.value("SELECT len(#1)" + from)))
                    .toList();
        }
        List<Column> keys = duck.describe("SELECT unnest(#1)" + from);
        return names.filter(each -> keys.stream().map(Column::name).anyMatch(each::equalsIgnoreCase))
                .toList();
    }

    /**
     * Returns the names of the CSV columns that are text although no file on its own has text in them. DuckDB chooses
     * text if the first rows of a long file have no value. It also merges the types of files by position, even if their
     * headers have another order.
     */
    private List<String> undetected(List<Column> stored, List<String> declared) throws IOException {
        if (given.isOn(ReaderOption.ALL_VARCHAR)) {
            return List.of();
        }
        List<String> left = stored.stream()
                .filter(column -> column.type().is(TypeKind.VARCHAR) && !declared.contains(column.name()))
                .map(Column::name)
                .collect(Collectors.toCollection(ArrayList::new));
        ReaderOptions lenient = lenientOptions();
        long rows = Math.max(1, given.sampledRows() - 1); // DuckDB's sample includes the header.
        String limit = given.samplesAllRows() ? "" : " LIMIT " + rows;
        for (int i = 0; i < samples.size() && !left.isEmpty(); i++) {
            duck.rows("SELECT name FROM (SELECT bool_or(typeof(COLUMNS(*)) = 'VARCHAR' AND COLUMNS(*) IS NOT"
                            + " NULL) FROM (FROM "
                            + Table.reader(kind, List.of(samples.get(i)), lenient) + limit
                            + ")) UNPIVOT (has_text FOR name IN (*)) WHERE has_text")
                    .forEach(row -> left.removeIf(row.get(0)::equalsIgnoreCase));
        }
        return List.copyOf(left);
    }

    /** Returns the options with which a CSV file has text in a column only if its own values need that. */
    private ReaderOptions lenientOptions() {
        // A task reports a bad row, with its file and line.
        ReaderOptions lenient = options.with(ReaderOption.IGNORE_ERRORS, true)
                .without(ReaderOption.TYPES)
                // The date format of one column could turn the text of another into dates.
                .withoutAll(option -> option.isTimeFormat() && !given.has(option));
        // In DuckDB, nullstr turns empty fields into text. They are no evidence either.
        return lenient.value(ReaderOption.NULLSTR)
                .map(value -> value.startsWith("[") ? value : "[" + value + "]")
                .map(list -> lenient.with(ReaderOption.NULLSTR, "flatten([[''], " + list + "])"))
                .orElse(lenient);
    }

    /** Returns whether a CSV file in another dialect would lose rows or columns without an error. */
    private boolean hidesOtherDialects() {
        return kind == Table.Kind.CSV
                && (given.isOn(ReaderOption.UNION_BY_NAME) || given.isOn(ReaderOption.IGNORE_ERRORS));
    }

    private Table.Kind kindOf(InputRange file) throws IOException {
        String format = given.format().isPresent()
                ? given.format().get()
                : new DetectedFormat(CsvDialect.DEFAULT)
                        .detect(file)
                        .map(FileFormat::id)
                        .orElse("");
        return switch (format) {
            case "parquet" -> Table.Kind.PARQUET;
            case "csv" -> Table.Kind.CSV;
            case "json" -> Table.Kind.JSON;
            default ->
                throw new FormatException("file " + file.fileName()
                        + " is not known to be Parquet, CSV or JSON: remove it from the table, or give the option "
                        + name
                        + ".format=parquet, csv or json (--read on the command line)");
        };
    }

    private void sample(InputRange file) throws IOException {
        if (kindOf(file) != kind) {
            throw new FormatException("the table " + name + " begins with a " + kind + " file, but " + file.fileName()
                    + " is none: select the files with a glob pattern");
        }
        Path copy = newSample(file);
        if (kind == Table.Kind.PARQUET) {
            ParquetExcerpt excerpt = new ParquetExcerpt(file);
            excerpt.write(copy, column -> false);
            sampled = sampled.plus(new Size(excerpt.rows(), file.fileLength()));
            return;
        }
        // DuckDB reads ahead of its sample. A JSON document cannot be cut at all.
        long rows = TableOptions.DEFAULT_SAMPLED_ROWS / 2
                + (given.samplesAllRows() ? TableOptions.DEFAULT_SAMPLED_ROWS : given.sampledRows());
        boolean isWhole = given.samplesAllRows()
                || given.has(ReaderOption.ENCODING)
                || (kind == Table.Kind.JSON && !JsonFormat.hasLines(file));
        try (OutputStream out = Files.newOutputStream(copy, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            long before = Files.size(copy);
            long lines = copyLines(file.openStream(0), out, isWhole ? Integer.MAX_VALUE : rows);
            sampled = sampled.plus(new Size(lines, Math.min(file.fileLength(), Files.size(copy) - before)));
            if (copy.equals(merged)) {
                out.write('\n');
            }
        }
    }

    /**
     * Returns the local file for a sample. DuckDB holds a large buffer for each JSON file, so their number must have a
     * bound.
     */
    private Path newSample(InputRange file) throws IOException {
        if (kind != Table.Kind.JSON || samples.size() < SAMPLED_FILES || !JsonFormat.hasLines(file)) {
            samples.add(duck.newFile(file.fileName()));
            return samples.get(samples.size() - 1);
        } else if (merged == null) {
            merged = duck.newFile(file.fileName() + " or a later one");
            samples.add(merged);
            options = options.with(ReaderOption.SAMPLE_SIZE, "-1");
        }
        return merged;
    }

    /**
     * Copies the first lines, and returns their number. Line breaks in CSV quotes do not count, up to a limit that a
     * stray quote needs.
     */
    private long copyLines(InputStream in, OutputStream out, long wanted) throws IOException {
        byte[] buffer = new byte[64 << 10];
        long lines = 0;
        long quotedLines = 0;
        boolean isQuoted = false;
        int before = 0; // The last two bytes.
        for (int length; (length = in.read(buffer)) > 0; out.write(buffer, 0, length)) {
            for (int i = 0; i < length; before = ((before << 8) | (buffer[i++] & 0xff)) & 0xffff) {
                if (buffer[i] == '"' && kind == Table.Kind.CSV) {
                    hasQuotes = true;
                    hasPaddedQuotes |= !isQuoted && (before & 0xff) == ' ' && ",;|\t\n".indexOf(before >> 8) >= 0;
                    isQuoted = !isQuoted;
                    quotedLines = 0;
                } else if (buffer[i] == '\n' && (isQuoted ? ++quotedLines : ++lines) >= wanted) {
                    out.write(buffer, 0, i + 1);
                    return wanted;
                }
            }
        }
        return lines;
    }

    /** Adds the dialect of the first CSV file with rows to the options, and returns the {@link Table#header}. */
    private String fixDialect(List<Column> stored) throws IOException {
        Path first = samples.get(0);
        for (int i = 1;
                i < samples.size()
                        && Files.size(first) <= SplitCopy.firstLine(first).length() + 2;
                i++) {
            first = samples.get(i);
        }
        if (hidesOtherDialects()) {
            requireOneDialect();
        }

        Sniffed found = sniff(first);
        if (!options.has(ReaderOption.COMMENT) && found.uses(ReaderOption.COMMENT)) {
            requireOneDialect();
        }
        for (ReaderOption option : DIALECT) {
            String value = found.value(option);
            if (!value.isEmpty()) {
                options = describesFirstLines(option)
                        ? options.with(option, value)
                        : options.withText(option, value.replace(NO_CHARACTER, ""));
            }
        }
        // Most writers quote only where they must, which may first happen after the sample or in another file.
        if (options.hasText(ReaderOption.QUOTE, "")
                && !given.has(ReaderOption.QUOTE)
                && !(hasQuotes && contains(first, '"', given.sampledRows()))) {
            options = options.withText(ReaderOption.QUOTE, "\"");
            quotesAreAssumed = true;
        }
        if (options.hasText(ReaderOption.ESCAPE, "")) {
            options = options.with(
                    ReaderOption.ESCAPE, options.value(ReaderOption.QUOTE).orElse(literal("")));
        }
        boolean isRenamed = given.has(ReaderOption.NAMES) || given.has(ReaderOption.COLUMNS);
        return found.columns().equals(list(stored, Column::name)) && (isRenamed || options.skipsNoLines())
                ? SplitCopy.firstLine(first)
                : "";
    }

    /** The other options of the dialect are texts. */
    private static boolean describesFirstLines(ReaderOption option) {
        return option == ReaderOption.SKIP || option == ReaderOption.HEADER;
    }

    private Sniffed sniff(Path file) throws IOException {
        ReaderOptions known = options.has(ReaderOption.UNION_BY_NAME)
                ? options.without(ReaderOption.UNION_BY_NAME).without(ReaderOption.TYPES)
                : options;
        List<String> row = duck.rows(
                        "SELECT Delimiter, Quote, Escape, Comment, SkipRows, HasHeader, DateFormat, TimestampFormat,"
                                + " array_to_string(list_transform(Columns, lambda c: c.name), ', ') FROM sniff_csv("
                                + literal(file) + known.arguments() + ")")
                .get(0);
        return new Sniffed(row.subList(0, DIALECT.size()), row.get(DIALECT.size()));
    }

    /** DuckDB reads each file in its own dialect, but all tasks have the same. */
    private void requireOneDialect() throws IOException {
        Map<Path, Sniffed> dialects = new LinkedHashMap<>();
        for (Path file : samples) {
            dialects.put(file, sniff(file));
        }
        for (ReaderOption option : DIALECT) {
            Optional<String> used = dialects.values().stream()
                    .filter(dialect -> dialect.uses(option))
                    .map(dialect -> dialect.value(option))
                    .findFirst();
            if (used.isEmpty()) {
                continue;
            }
            for (var file : dialects.entrySet()) {
                Sniffed own = file.getValue();
                if (own.uses(option)
                        ? !own.value(option).equals(used.get())
                        : wouldChange(file.getKey(), option, used.get())) {
                    throw new FormatException(
                            ("the files of the table %1$s differ in '%2$s' (%3$s and %4$s): give them as two tables"
                                            + " and use UNION ALL BY NAME, or give the option %1$s.%2$s if it suits"
                                            + " all of them (--read on the command line)")
                                    .formatted(
                                            name,
                                            option.sql(),
                                            used.get(),
                                            own.uses(option) ? own.value(option) : "none"));
                }
            }
            if (!describesFirstLines(option)) {
                options = options.withText(option, used.get());
            }
        }
    }

    /** Returns whether an option of another file could change the rows of a file that does not use it. */
    private boolean wouldChange(Path sample, ReaderOption option, String value) throws IOException {
        if (given.has(option) || option.isTimeFormat() || (option == ReaderOption.ESCAPE && value.equals("\""))) {
            return false;
        }
        // Writers quote and escape only where they must. A comment character may be data anywhere after the sample.
        return option == ReaderOption.COMMENT || contains(sample, value.charAt(0), Long.MAX_VALUE);
    }

    private static boolean contains(Path file, char ascii, long maxLines) throws IOException {
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return lines.limit(maxLines).anyMatch(line -> line.indexOf(ascii) >= 0);
        }
    }

    /** Adds the options with which each split of a JSON table is read as DuckDB has read the samples. */
    private void fixJsonLayout(String detected, List<Column> stored) throws IOException {
        if (given.has(ReaderOption.COLUMNS)) {
            options = options.with(ReaderOption.AUTO_DETECT, false); // The user wants no other keys.
        }
        options = options.withText(ReaderOption.RECORDS, "true");
        // DuckDB tells neither which formats of dates it has detected, nor whether a single column is a key or the
        // whole row.
        if (stored.size() == 1
                || stored.stream().anyMatch(column -> column.type().contains(TypeKind::isDateOrTime))) {
            String rows = digest(detected);
            if (stored.size() == 1 && !rows.equals(digest(jsonReader(stored)))) {
                options = options.withText(ReaderOption.RECORDS, "false");
            }
            if (!rows.equals(digest(jsonReader(stored)))) {
                throw new FormatException(
                        "the table " + name + " has dates that are not in ISO format: give the option " + name
                                + ".dateformat, timestampformat or columns (--read on the command line)");
            }
        }
        if (!given.has(ReaderOption.COLUMNS)) {
            refuseRenamedKeys(stored);
        }
    }

    private String jsonReader(List<Column> stored) {
        ReaderOptions fixed = options.with(ReaderOption.COLUMNS, Column.schema(stored))
                .with(ReaderOption.IGNORE_ERRORS, true)
                .without(ReaderOption.UNION_BY_NAME);
        return Table.reader(kind, samples, fixed);
    }

    /**
     * Hashes the text of the sampled rows, because an empty list or map has the hash of null. DuckDB reads 2,048 rows
     * at once.
     */
    private String digest(String reader) throws IOException {
        return duck.value("SELECT sum(hash(CAST(row(*COLUMNS(*)) AS VARCHAR))) FROM (FROM " + reader + " LIMIT "
                + (TableOptions.DEFAULT_SAMPLED_ROWS - 2_048) + ")");
    }

    /**
     * Beside a key id, DuckDB calls the key ID by the name ID_1. The tasks would find no such key, and would return
     * nulls.
     */
    private void refuseRenamedKeys(List<Column> stored) throws IOException {
        List<Column> suspects = stored.stream()
                .filter(column -> stored.stream()
                        .anyMatch(other -> !other.equals(column)
                                && other.name().equalsIgnoreCase(column.name().replaceFirst("_\\d+$", ""))))
                .toList();
        if (!suspects.isEmpty()
                && !duck.rows("SELECT unnest([" + list(suspects, column -> literal(column.name()))
                                + "]) EXCEPT SELECT unnest(json_keys(json)) FROM read_json_objects(["
                                + list(samples, SqlText::literal)
                                + "], hive_partitioning = false, ignore_errors = true)")
                        .isEmpty()) {
            throw new FormatException("the table " + name
                    + " has keys that differ only in case: rename them, or choose the keys with the option "
                    + name + ".columns (--read on the command line)");
        }
    }

    /**
     * Estimates the distinct values of integer columns from the sampled footers. They guide only the order of joins.
     */
    public Map<String, Long> distinctValues(Table table) throws IOException {
        Map<String, Long> distinct = new TreeMap<>();
        if (kind == Table.Kind.PARQUET) {
            duck.rows("SELECT path_in_schema, least(" + table.size().rows()
                            + ", 1 + max(TRY_CAST(stats_max_value AS HUGEINT)) - min(TRY_CAST(stats_min_value"
                            + " AS HUGEINT)))"
                            + " FROM parquet_metadata([" + list(samples, file -> literal(file))
                            + "]) WHERE type LIKE 'INT%' GROUP BY ALL")
                    .forEach(row -> distinct.put(row.get(0), Math.max(1, Long.parseLong(row.get(1)))));
        }
        distinct.keySet()
                .retainAll(table.stored().stream()
                        .filter(column -> column.type().kind().isInteger())
                        .map(Column::name)
                        .toList());
        return distinct;
    }
}
