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
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets DuckDB detect the schema of a table from copies of the parts that it would sample itself. Used once, by one thread. */
public final class SchemaDetector {
    static final int MAX_LINE_BYTES = 16 << 20;

    /** The options that only affect the schema. */
    private static final Set<String> DETECTION =
            Set.of("types", "names", "columns", "all_varchar", "normalize_names", "sample_size", "maximum_depth");

    /** The options that tasks need too. Each means the same for a split as for a whole file. */
    private static final Set<String> READING = Set.of(
            "delim",
            "quote",
            "escape",
            "header",
            "skip",
            "comment",
            "nullstr",
            "dateformat",
            "timestampformat",
            "decimal_separator",
            "thousands",
            "encoding",
            "ignore_errors",
            "null_padding",
            "union_by_name",
            "binary_as_string");

    private static final Set<String> OWN = Set.of("format", "filename", "hive_partitioning", "hive_types");

    /** The options that are true or false, and that our own code looks at. */
    private static final Set<String> SWITCHES =
            Set.of("all_varchar", "filename", "hive_partitioning", "ignore_errors", "union_by_name");

    private static final List<String> DIALECT =
            List.of("delim", "quote", "escape", "comment", "skip", "header", "dateformat", "timestampformat");

    /** Matches what DuckDB reports for an option of the dialect that a file does not use. */
    private static final String NONE = "|\\(empty\\)";

    /** DuckDB samples at most this many files, and this many rows of each. */
    private static final int SAMPLED_FILES = 32;

    private static final int SAMPLED_ROWS = 20_480;

    /** Only the first Parquet file decides the schema. The others are for estimates, and are spread evenly up to the last. */
    private static final int SAMPLED_FOOTERS = 8;

    private static final TableSplitting FORMAT = new TableSplitting(Optional.empty(), new BitSet());

    private final Duck duck;
    private final StagePlanning planning;
    private final String name;
    private final String input;
    private final Map<String, String> given;
    private final SortedMap<String, String> options = new TreeMap<>();
    private final List<Path> samples = new ArrayList<>();
    private Table.Kind kind = Table.Kind.PARQUET;
    private Size sampled = Size.ZERO;
    private boolean hasQuotes;
    private boolean quotesAreAssumed;

    /** Whether a CSV field has a space before its opening quote. Only DuckDB takes that for a quote, and the splitter does not. */
    private boolean hasPaddedQuotes;

    /** The sample that has the JSON lines of all files after the first ones. */
    private @Nullable Path merged;

    /** Prepares the survey of an input, with the user's options for it. */
    public SchemaDetector(Duck duck, StagePlanning planning, String name, String input, Map<String, String> given)
            throws FormatException {
        this.input = input;
        this.duck = duck;
        this.planning = planning;
        this.name = name;
        this.given = new TreeMap<>(given);
        for (var option : this.given.entrySet()) {
            if (SWITCHES.contains(option.getKey())) {
                option.setValue(trueOrFalse(option.getKey(), option.getValue()));
            }
        }
        this.given.forEach((option, value) -> options.put(
                option,
                value.matches("(?s)\\{.*}|\\[.*]|'.*'|true|false") || option.matches("skip|sample_size")
                        ? value
                        : literal(value)));
        options.keySet().removeAll(OWN);
    }

    private String trueOrFalse(String option, String value) throws FormatException {
        if (!value.matches("(?i)true|false|1|0")) {
            throw new FormatException("the option " + name + "." + option + " must be true or false, not " + value);
        }
        return String.valueOf(value.matches("(?i)true|1"));
    }

    /** Returns the names of the options that a table can have. */
    public static SortedSet<String> optionNames() {
        return Stream.of(DETECTION, READING, OWN).flatMap(Set::stream).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Reads the samples and returns the table. */
    public Table run() throws Exception {
        List<ListedFile> files = planning.files(input);
        int[] filled = IntStream.range(0, files.size())
                .filter(i -> files.get(i).length() > 0)
                .toArray();
        if (filled.length == 0) {
            throw new FormatException(
                    "the table " + name
                            + " has no file with any content, so its columns are unknown: check its path, or write it as Parquet if it is a result that may be empty");
        }
        planning.open(input, filled[0], FORMAT, file -> kind = kindOf(file));
        for (ListedFile file : files) {
            if (kind == Table.Kind.PARQUET && file.length() == 0) {
                throw new FormatException(
                        "file " + file.name()
                                + " is empty, so it is truncated or is still being written: restore it, or remove it from the input");
            }
        }
        boolean readsAll = isSet("union_by_name") || "-1".equals(given.get("sample_size")) || hidesOtherDialects();
        boolean isParquet = kind == Table.Kind.PARQUET;
        int count = Math.min(filled.length, readsAll ? filled.length : isParquet ? SAMPLED_FOOTERS : SAMPLED_FILES);
        for (int i = 0; i < count; i++) {
            int index = isParquet ? (int) ((filled.length - 1L) * i / Math.max(1, count - 1)) : i;
            planning.open(input, filled[index], FORMAT, this::sample);
        }
        Map<String, String> sampling = new TreeMap<>(options);
        if (kind == Table.Kind.JSON && readsAll) {
            sampling.put("maximum_sample_files", "-1");
        } else if (kind == Table.Kind.CSV && "-1".equals(given.get("sample_size"))) {
            sampling.put("files_to_sniff", "-1");
        }
        String detected = Table.reader(kind, samples, sampling);
        List<Column> stored = duck.describe("FROM " + detected);
        String header = kind == Table.Kind.CSV ? fixDialect(stored) : "";
        List<String> declared = declared(stored);
        List<String> undetected = kind == Table.Kind.CSV ? undetected(stored, declared) : List.of();
        options.keySet().removeAll(DETECTION);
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
                !hasPaddedQuotes && !isSet("ignore_errors"),
                quotesAreAssumed);
    }

    private List<Column> fromPaths(List<ListedFile> files) throws IOException {
        List<Column> fromPaths = new ArrayList<>(isSet("filename") ? List.of(PathColumns.FILE_NAME) : List.of());
        fromPaths.addAll(
                "false".equals(given.get("hive_partitioning"))
                        ? List.of()
                        : new PathColumns(
                                        duck,
                                        files.stream().map(ListedFile::name).toList())
                                .detect(Optional.ofNullable(given.get("hive_types"))));
        return fromPaths;
    }

    /** Returns the names of the columns whose types are given. The option {@code types} is a struct, or a list for the first columns. */
    private List<String> declared(List<Column> stored) throws IOException {
        Stream<String> names = stored.stream().map(Column::name);
        String types = given.get("types");
        if (given.containsKey("columns")) {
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
     * Returns the names of the CSV columns that are text although no file on its own has text in them. DuckDB chooses text if the first
     * rows of a long file have no value. It also merges the types of files by position, even if their headers have another order.
     */
    private List<String> undetected(List<Column> stored, List<String> declared) throws IOException {
        if (isSet("all_varchar")) {
            return List.of();
        }
        List<String> left = stored.stream()
                .filter(column -> column.type().equals("VARCHAR") && !declared.contains(column.name()))
                .map(Column::name)
                .collect(Collectors.toCollection(ArrayList::new));
        Map<String, String> lenient = new TreeMap<>(options);
        lenient.put("ignore_errors", "true"); // A task reports a bad row, with its file and line.
        // In DuckDB, nullstr turns empty fields into text. They are no evidence either.
        lenient.computeIfPresent(
                "nullstr",
                (option, value) -> "flatten([[''], " + (value.startsWith("[") ? value : "[" + value + "]") + "])");
        // The date format of one column could turn the text of another into dates.
        lenient.keySet()
                .removeIf(
                        option -> option.equals("types") || (option.endsWith("format") && !given.containsKey(option)));
        long rows = Math.max(1, sampledRows() - 1); // DuckDB's sample includes the header.
        String limit = sampledRows() == Long.MAX_VALUE ? "" : " LIMIT " + rows;
        for (int i = 0; i < samples.size() && !left.isEmpty(); i++) {
            duck.rows(
                            "SELECT name FROM (SELECT bool_or(typeof(COLUMNS(*)) = 'VARCHAR' AND COLUMNS(*) IS NOT NULL) FROM (FROM "
                                    + Table.reader(kind, List.of(samples.get(i)), lenient) + limit
                                    + ")) UNPIVOT (has_text FOR name IN (*)) WHERE has_text")
                    .forEach(row -> left.removeIf(row.get(0)::equalsIgnoreCase));
        }
        return List.copyOf(left);
    }

    private boolean isSet(String option) {
        return "true".equals(given.get(option));
    }

    /** Returns whether a CSV file in another dialect would lose rows or columns without an error. */
    private boolean hidesOtherDialects() {
        return kind == Table.Kind.CSV && (isSet("union_by_name") || isSet("ignore_errors"));
    }

    private Table.Kind kindOf(InputRange file) throws IOException {
        String format = given.containsKey("format")
                ? given.get("format")
                : new DetectedFormat(CsvDialect.DEFAULT)
                        .detect(file)
                        .map(FileFormat::id)
                        .orElse("");
        if (!format.matches("parquet|csv|json")) {
            throw new FormatException("file " + file.fileName()
                    + " is not known to be Parquet, CSV or JSON: remove it from the table, or give the option " + name
                    + ".format=parquet, csv or json (--read on the command line)");
        }
        return Table.Kind.valueOf(format.toUpperCase(Locale.ROOT));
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
        String asked = given.getOrDefault("sample_size", "");
        // DuckDB reads ahead of its sample. A JSON document cannot be cut at all.
        long rows = SAMPLED_ROWS / 2 + (asked.equals("-1") ? SAMPLED_ROWS : sampledRows());
        boolean isWhole = asked.equals("-1")
                || given.containsKey("encoding")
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

    /** Returns the local file for a sample. DuckDB holds a large buffer for each JSON file, so their number must have a bound. */
    private Path newSample(InputRange file) throws IOException {
        if (kind != Table.Kind.JSON || samples.size() < SAMPLED_FILES || !JsonFormat.hasLines(file)) {
            samples.add(duck.newFile(file.fileName()));
            return samples.get(samples.size() - 1);
        } else if (merged == null) {
            merged = duck.newFile(file.fileName() + " or a later one");
            samples.add(merged);
            options.put("sample_size", "-1");
        }
        return merged;
    }

    /** Copies the first lines, and returns their number. Line breaks in CSV quotes do not count, up to a limit that a stray quote needs. */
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

        List<String> found = sniff(first);
        if (!options.containsKey("comment")
                && !found.get(DIALECT.indexOf("comment")).matches(NONE)) {
            requireOneDialect();
        }
        for (int i = 0; i < DIALECT.size(); i++) {
            if (!found.get(i).isEmpty()) {
                options.put(
                        DIALECT.get(i),
                        DIALECT.get(i).matches("skip|header")
                                ? found.get(i)
                                : literal(found.get(i).replace("(empty)", "")));
            }
        }
        // Most writers quote only where they must, which may first happen after the sample or in another file.
        if ("''".equals(options.get("quote"))
                && !given.containsKey("quote")
                && !(hasQuotes && contains(first, '"', sampledRows()))) {
            options.put("quote", "'\"'");
            quotesAreAssumed = true;
        }
        if ("''".equals(options.get("escape"))) {
            options.put("escape", options.get("quote"));
        }
        boolean isRenamed = given.containsKey("names") || given.containsKey("columns");
        return found.get(DIALECT.size()).equals(list(stored, Column::name))
                        && (isRenamed || "0".equals(options.get("skip")))
                ? SplitCopy.firstLine(first)
                : "";
    }

    /** Returns the options of {@link #DIALECT} for a file, followed by the names of its columns. */
    private List<String> sniff(Path file) throws IOException {
        Map<String, String> known = new TreeMap<>(options);
        if (known.remove("union_by_name") != null) {
            known.remove("types");
        }
        return duck.rows("SELECT Delimiter, Quote, Escape, Comment, SkipRows, HasHeader, DateFormat, TimestampFormat,"
                        + " array_to_string(list_transform(Columns, lambda c: c.name), ', ') FROM sniff_csv("
                        + literal(file) + Table.arguments(known) + ")")
                .get(0);
    }

    /** DuckDB reads each file in its own dialect, but all tasks have the same. */
    private void requireOneDialect() throws IOException {
        Map<Path, List<String>> dialects = new LinkedHashMap<>();
        for (Path file : samples) {
            dialects.put(file, sniff(file));
        }
        for (String option : DIALECT) {
            int index = DIALECT.indexOf(option);
            Optional<String> used = dialects.values().stream()
                    .map(dialect -> dialect.get(index))
                    .filter(value -> !value.matches(NONE))
                    .findFirst();
            if (used.isEmpty()) {
                continue;
            }
            for (var file : dialects.entrySet()) {
                String own = file.getValue().get(index);
                if (own.matches(NONE) ? wouldChange(file.getKey(), option, used.get()) : !own.equals(used.get())) {
                    throw new FormatException(
                            "the files of the table %1$s differ in '%2$s' (%3$s and %4$s): give them as two tables and use UNION ALL BY NAME, or give the option %1$s.%2$s if it suits all of them (--read on the command line)"
                                    .formatted(name, option, used.get(), own.matches(NONE) ? "none" : own));
                }
            }
            if (!option.matches("skip|header")) {
                options.put(option, literal(used.get()));
            }
        }
    }

    /** Returns whether an option of another file could change the rows of a file that does not use it. */
    private boolean wouldChange(Path sample, String option, String value) throws IOException {
        if (given.containsKey(option) || option.endsWith("format") || (option.equals("escape") && value.equals("\""))) {
            return false;
        }
        // Writers quote and escape only where they must. A comment character may be data anywhere after the sample.
        return option.equals("comment") || contains(sample, value.charAt(0), Long.MAX_VALUE);
    }

    /** Returns how many rows of a file DuckDB looks at. The copy has more. */
    private long sampledRows() {
        String asked = given.getOrDefault("sample_size", "");
        if (asked.equals("-1")) {
            return Long.MAX_VALUE;
        }
        return asked.matches("\\d{1,15}") ? Long.parseLong(asked) : SAMPLED_ROWS;
    }

    private static boolean contains(Path file, char ascii, long maxLines) throws IOException {
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return lines.limit(maxLines).anyMatch(line -> line.indexOf(ascii) >= 0);
        }
    }

    /** Adds the options with which each split of a JSON table is read as DuckDB has read the samples. */
    private void fixJsonLayout(String detected, List<Column> stored) throws IOException {
        if (given.containsKey("columns")) {
            options.put("auto_detect", "false"); // The user wants no other keys.
        }
        options.put("records", "'true'");
        // DuckDB tells neither which formats of dates it has detected, nor whether a single column is a key or the
        // whole row.
        if (stored.size() == 1
                || stored.stream().anyMatch(column -> column.type().matches("(?s).*(DATE|TIME).*"))) {
            String rows = digest(detected);
            if (stored.size() == 1 && !rows.equals(digest(jsonReader(stored)))) {
                options.put("records", "'false'");
            }
            if (!rows.equals(digest(jsonReader(stored)))) {
                throw new FormatException(
                        "the table " + name + " has dates that are not in ISO format: give the option " + name
                                + ".dateformat, timestampformat or columns (--read on the command line)");
            }
        }
        if (!given.containsKey("columns")) {
            refuseRenamedKeys(stored);
        }
    }

    private String jsonReader(List<Column> stored) {
        Map<String, String> fixed = new TreeMap<>(options);
        fixed.putAll(Map.of("columns", Column.schema(stored), "ignore_errors", "true"));
        fixed.remove("union_by_name");
        return Table.reader(kind, samples, fixed);
    }

    /** Hashes the text of the sampled rows, because an empty list or map has the hash of null. DuckDB reads 2,048 rows at once. */
    private String digest(String reader) throws IOException {
        return duck.value("SELECT sum(hash(CAST(row(*COLUMNS(*)) AS VARCHAR))) FROM (FROM " + reader + " LIMIT "
                + (SAMPLED_ROWS - 2_048) + ")");
    }

    /** Beside a key id, DuckDB calls the key ID by the name ID_1. The tasks would find no such key, and would return nulls. */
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

    /** Estimates the distinct values of integer columns from the sampled footers. They guide only the order of joins. */
    public Map<String, Long> distinctValues(Table table) throws IOException {
        Map<String, Long> distinct = new TreeMap<>();
        if (kind == Table.Kind.PARQUET) {
            duck.rows("SELECT path_in_schema, least(" + table.size().rows()
                            + ", 1 + max(TRY_CAST(stats_max_value AS HUGEINT)) - min(TRY_CAST(stats_min_value AS HUGEINT)))"
                            + " FROM parquet_metadata([" + list(samples, file -> literal(file))
                            + "]) WHERE type LIKE 'INT%' GROUP BY ALL")
                    .forEach(row -> distinct.put(row.get(0), Math.max(1, Long.parseLong(row.get(1)))));
        }
        distinct.keySet()
                .retainAll(table.stored().stream()
                        .filter(column -> column.type().matches("[A-Z]*INT(EGER)?"))
                        .map(Column::name)
                        .toList());
        return distinct;
    }
}
