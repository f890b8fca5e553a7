package dev.jangada.sql.table;

import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;
import static java.util.Objects.requireNonNull;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.staged.Size;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.DuckErrors;
import dev.jangada.sql.duck.SqlText;
import dev.jangada.sql.duck.SqlType;
import dev.jangada.sql.duck.TypeKind;
import dev.jangada.tables.parquet.ParquetExcerpt;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Copies the ranges of a task's split to local files, and presents them to DuckDB as one table. Owned by the task's
 * thread.
 */
public final class SplitCopy {
    private final Duck duck;
    private final TableAccess scan;
    private final Table table;
    private final List<Copy> copies = new ArrayList<>();
    private final Map<String, List<Column>> columnsByHeader = new HashMap<>();
    private final Map<Object, List<Column>> columnsBySchema = new HashMap<>();
    private Size size = Size.ZERO;

    /** Whether the range that is being added has a double quote. */
    private boolean hasQuotes;

    /** A local file, the name of its original, a remark on its line numbers, and the columns to read it with. */
    private record Copy(Path file, String original, String remark, List<Column> columns) {}

    public SplitCopy(Duck duck, TableAccess scan) {
        this.duck = duck;
        this.scan = scan;
        this.table = scan.table();
        columnsByHeader.put(table.header(), table.stored());
    }

    /** Returns the bytes that were copied, and their rows. For text, these are lines. */
    public Size size() {
        return size;
    }

    /** Copies the rows that start in a range. */
    public void add(InputRange range) throws IOException {
        if (table.kind() == Table.Kind.PARQUET) {
            addParquet(range);
            return;
        }
        long start = recordStart(range, range.start());
        long end = recordStart(range, range.end());
        String remark = start == 0 ? "" : " (lines count from byte offset " + start + ")";
        Path file = duck.newFile(range.fileName());
        boolean hasHeader = table.isOn(ReaderOption.HEADER);
        long lines = 0;
        hasQuotes = false;
        try (OutputStream out = Files.newOutputStream(file)) {
            if (start < end) {
                lines += start > 0 && hasHeader ? copy(range, 0, recordStart(range, 1), out) : 0;
                lines += copy(range, start, end, out);
            }
        }
        if (Files.size(file) > 0) {
            size = size.plus(new Size(lines - (hasHeader ? 1 : 0), Files.size(file)));
            List<Column> columns = hasHeader ? columnsOf(file, range.fileName()) : table.stored();
            new AddedFields(scan, range.fileName()).checkColumns(columns);
            Copy copy = new Copy(file, range.fileName(), remark, columns);
            if (hasQuotes && table.quotesAreAssumed()) {
                refuseAmbiguousQuotes(copy);
            }
            copies.add(copy);
        }
    }

    /**
     * DuckDB takes quotes for text if its sample had none. They enclose fields here only if that reading fails or gives
     * the same rows.
     */
    private void refuseAmbiguousQuotes(Copy copy) throws IOException {
        ReaderOptions unquoted =
                table.options().withText(ReaderOption.QUOTE, "").withText(ReaderOption.ESCAPE, "");
        Optional<List<String>> asText = digest(copy, unquoted);
        if (asText.isPresent() && !asText.equals(digest(copy, table.options()))) {
            throw new FormatException(
                    ("file %1$s has double quotes, but the first rows of its table have none: give the option"
                                    + " %2$s.quote='\"' if they enclose fields, or %2$s.quote='' if they are text (--read on the command line)")
                            .formatted(copy.original(), table.name()));
        }
    }

    /**
     * Hashes the values that the query reads from a CSV file. Returns empty if the file is invalid in the given
     * dialect.
     */
    private Optional<List<String>> digest(Copy copy, ReaderOptions dialect) throws IOException {
        return unlessInvalid("SELECT sum(hash(1, *COLUMNS(*))) FROM (" + query(List.of(copy), false, dialect) + ")");
    }

    /** Returns the only row of a query, or empty if its reader meets invalid text. */
    private Optional<List<String>> unlessInvalid(String query) throws IOException {
        try {
            return Optional.of(duck.rows(query).get(0));
        } catch (FormatException e) {
            if (DuckErrors.isInvalidText(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private long recordStart(InputRange range, long offset) throws IOException {
        if (offset == 0 || offset >= range.fileLength()) {
            return offset;
        } else if (table.kind() == Table.Kind.CSV) {
            return table.dialect().orElseThrow().recordStart(range, offset);
        }
        InputStream in = new BufferedInputStream(range.openStream(offset - 1));
        long start = offset;
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            start++;
        }
        return Math.min(start, range.fileLength());
    }

    /** Copies some bytes, and returns the number of their lines. */
    private long copy(InputRange range, long from, long to, OutputStream out) throws IOException {
        InputStream in = range.openStream(from);
        byte[] buffer = new byte[256 << 10];
        long lines = 0;
        byte last = '\n';
        int length;
        for (long at = from;
                at < to && (length = in.read(buffer, 0, (int) Math.min(buffer.length, to - at))) > 0;
                at += length) {
            out.write(buffer, 0, length);
            for (int i = 0; i < length; i++) {
                lines += buffer[i] == '\n' ? 1 : 0;
                hasQuotes |= buffer[i] == '"';
            }
            last = buffer[length - 1];
        }
        return lines + (last == '\n' ? 0 : 1);
    }

    /**
     * Returns the first line of a file with a character for each byte, and with a line feed, so that it is never empty.
     */
    static String firstLine(Path file) throws IOException {
        StringBuilder line = new StringBuilder();
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            for (int next = in.read();
                    next >= 0 && next != '\n' && next != '\r' && line.length() < SchemaDetector.MAX_LINE_BYTES;
                    next = in.read()) {
                line.append((char) next);
            }
        }
        return line + "\n";
    }

    /** Matches the header of a CSV file with the table's columns by name. */
    private List<Column> columnsOf(Path file, String original) throws IOException {
        String header = firstLine(file);
        List<Column> columns = columnsByHeader.get(header);
        if (columns == null) {
            columns = duck.describe("FROM " + Table.reader(Table.Kind.CSV, List.of(file), table.options())).stream()
                    .map(own -> table.stored().stream()
                            .filter(known -> known.name().equalsIgnoreCase(own.name()))
                            .findFirst()
                            .orElse(new Column(own.name(), SqlType.VARCHAR)))
                    .toList();
            if (!columns.containsAll(table.stored()) && !isUnion()) {
                throw new FormatException(
                        "file " + original + " has the columns " + list(columns, Column::name) + ", but its table has "
                                + list(table.stored(), Column::name) + ": remove the file, or give the option "
                                + table.name() + ".union_by_name=true (--read on the command line)");
            } else if (table.options().skipsNoLines()) {
                columnsByHeader.put(header, columns);
            }
        }
        return columns;
    }

    private boolean isUnion() {
        return table.isOn(ReaderOption.UNION_BY_NAME);
    }

    private void addParquet(InputRange range) throws IOException {
        Path file = duck.newFile(range.fileName());
        ParquetExcerpt excerpt = new ParquetExcerpt(range);
        List<Column> own = columnsBySchema.get(excerpt.schemaKey());
        if (own == null || !scan.bounds().isEmpty()) {
            excerpt.write(file, column -> false);
        }
        if (own == null) {
            own = duck.describe("FROM " + Table.reader(Table.Kind.PARQUET, List.of(file), table.options()));
            columnsBySchema.put(excerpt.schemaKey(), own);
        }
        excerpt.drop(excludedGroups(file, own), scan.maxRows() - size.rows());
        if (excerpt.rows() > 0) {
            new AddedFields(scan, range.fileName()).checkColumns(own);
            // DuckDB renames a column that has no name, or the name of another one.
            Predicate<String> isRead = name -> name.isEmpty()
                    || scan.columns().keySet().stream()
                            .anyMatch(read -> read.equalsIgnoreCase(name)
                                    || read.replaceFirst("_\\d+$", "").equalsIgnoreCase(name));
            size = size.plus(new Size(excerpt.rows(), excerpt.write(file, isRead)));
            copies.add(new Copy(file, range.fileName(), "", matched(own)));
        }
    }

    /**
     * Returns the table's columns that a Parquet file must have, each with the file's type if a conversion could round
     * it.
     */
    private List<Column> matched(List<Column> own) {
        List<Column> columns = new ArrayList<>();
        for (Column column : table.stored()) {
            Optional<Column> found = own.stream()
                    .filter(each -> each.name().equalsIgnoreCase(column.name()))
                    .findFirst();
            if (found.isPresent()) {
                SqlType type = column.type().withScalarsOf(found.get().type());
                columns.add(new Column(column.name(), type));
            } else if (!isUnion()) {
                columns.add(column);
            }
        }
        return columns;
    }

    /** Returns the row groups whose statistics show that they have no wanted row. */
    private Set<Integer> excludedGroups(Path footer, List<Column> own) throws IOException {
        List<String> tests = scan.bounds().stream()
                .filter(bound -> own.contains(bound.column()))
                .map(bound -> "path_in_schema = %s AND TRY_CAST(stats_%s_value AS %s) %s %s"
                        .formatted(
                                literal(bound.column().name()),
                                bound.lower() ? "max" : "min",
                                bound.column().type(),
                                bound.lower() ? "<" : ">",
                                bound.constant()))
                .toList();
        return tests.isEmpty()
                ? Set.of()
                : duck
                        .rows("SELECT row_group_id FROM parquet_metadata(" + literal(footer)
                                + ") WHERE type <> 'INT96' AND (" + String.join(" OR ", tests) + ")")
                        .stream()
                        .map(row -> Integer.valueOf(row.get(0)))
                        .collect(Collectors.toSet());
    }

    /** Returns a query for the rows of all copies, in input order. */
    public String query() throws IOException {
        List<String> runs = new ArrayList<>();
        for (int from = 0, to = 1; to <= copies.size(); to++) {
            if (to == copies.size()
                    || !copies.get(to).columns().equals(copies.get(from).columns())) {
                runs.add(checkedQuery(copies.subList(from, to)));
                from = to;
            }
        }
        if (table.kind() == Table.Kind.JSON) {
            for (Copy copy : copies) {
                new AddedFields(scan, copy.original()).checkKeys(duck, copy.file());
            }
        }
        return runs.isEmpty() ? Column.noRows(scan.columns().values()) : SqlText.orderedUnion(runs);
    }

    /**
     * Only the reader can drop a bad row. With {@code ignore_errors}, our own conversion is therefore a separate pass.
     */
    private String checkedQuery(List<Copy> alike) throws IOException {
        refuseAmbiguousCasts(alike);
        String checked = query(alike, table.kind() != Table.Kind.PARQUET);
        if (!table.isOn(ReaderOption.IGNORE_ERRORS)) {
            return checked;
        }
        readAll(checked);
        return query(alike, false);
    }

    /**
     * Refuses a cast that gives another result for the text of a field than for its value. Neither is always the one
     * that is meant. A double loses the digits of a long decimal, and the text 13/02/20 becomes a timestamp in the
     * year 13.
     */
    private void refuseAmbiguousCasts(List<Copy> alike) throws IOException {
        List<Column> detected = alike.get(0).columns();
        List<Column> retyped = detected.stream().map(this::withTypeOfCast).toList();
        int[] changed = IntStream.range(0, detected.size())
                .filter(i -> !retyped.get(i).equals(detected.get(i)))
                .toArray();
        if (changed.length == 0) {
            return;
        }
        String digests = "SELECT "
                + list(
                        Arrays.stream(changed).mapToObj(retyped::get).toList(),
                        cast -> "sum(hash(TRY_" + cast.cast(cast.sql()) + "))")
                + " FROM ";
        Optional<List<String>> ofText = unlessInvalid(digests + reader(alike, retyped, table.options()));
        Optional<List<String>> ofValues =
                ofText.isEmpty() ? ofText : unlessInvalid(digests + reader(alike, detected, table.options()));
        for (int i = 0; ofValues.isPresent() && i < changed.length; i++) {
            if (!ofValues.get().get(i).equals(ofText.orElseThrow().get(i))) {
                Column column = detected.get(changed[i]);
                throw new FormatException(
                        ("the cast of the column %1$s to %2$s gives another result for the text of a field than for"
                                        + " its %3$s value: give the option %4$s.types={%5$s: 'VARCHAR'} to cast the text, or {%5$s: '%3$s'} to cast the value (--read on the command line)")
                                .formatted(
                                        column.sql(),
                                        retyped.get(changed[i]).type(),
                                        column.type(),
                                        table.name(),
                                        literal(column.name())));
            }
        }
    }

    /**
     * Returns a column as DuckDB's reader would deliver it to a cast. Text, declared types and integers as numbers need
     * no check.
     */
    private Column withTypeOfCast(Column column) {
        boolean isCertain = column.type().is(TypeKind.VARCHAR)
                || table.declared().contains(column.name())
                || table.comesFromPath(column.name());
        return scan.casts().stream()
                .filter(cast -> !isCertain && cast.name().equals(column.name()))
                .filter(cast ->
                        !column.type().is(TypeKind.BIGINT) || cast.type().is(TypeKind.VARCHAR))
                .findFirst()
                .orElse(column);
    }

    private void readAll(String query) throws IOException {
        duck.rows("SELECT max(hash(*COLUMNS(*))) FROM (" + query + ")");
    }

    private String query(List<Copy> alike, boolean asText) throws IOException {
        return query(alike, asText, table.options());
    }

    private String query(List<Copy> alike, boolean asText, ReaderOptions dialect) throws IOException {
        List<Column> present = alike.get(0).columns().stream()
                .map(column -> asText ? new Conversion(table, column.name()).asText(column) : column)
                .toList();
        Map<Column, String> values = new LinkedHashMap<>();
        PathColumns paths =
                new PathColumns(duck, alike.stream().map(Copy::original).toList());
        for (var column : scan.columns().entrySet()) {
            String name = column.getKey();
            String stored = present.stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .map(read -> new Conversion(table, name).of(read, column.getValue()))
                    .orElse(column.getValue().cast("NULL"));
            values.put(column.getValue(), table.comesFromPath(name) ? paths.lookUp(table, name) : stored);
        }
        return "SELECT " + Column.select(values.keySet(), column -> requireNonNull(values.get(column))) + " FROM "
                + reader(alike, present, dialect);
    }

    private String reader(List<Copy> alike, List<Column> columns, ReaderOptions dialect) {
        ReaderOptions options = dialect.without(ReaderOption.UNION_BY_NAME)
                .with(
                        table.kind() == Table.Kind.PARQUET ? ReaderOption.BOUND_SCHEMA : ReaderOption.COLUMNS,
                        Column.schema(columns));
        if (table.kind() == Table.Kind.CSV) {
            options = options.with(ReaderOption.AUTO_DETECT, false);
        }
        return Table.reader(table.kind(), alike.stream().map(Copy::file).toList(), options);
    }

    /** Reads each copy on its own after a failure, because DuckDB's messages do not always name a damaged file. */
    public void findDamage() throws IOException {
        for (Copy copy : copies) {
            try {
                // The reader's own conversion comes first, because its messages have the line.
                readAll(query(List.of(copy), false));
                if (table.kind() != Table.Kind.PARQUET) {
                    readAll(query(List.of(copy), true));
                }
            } catch (FormatException e) {
                throw new FormatException(
                        "file " + copy.original() + copy.remark() + " cannot be read" + advice(e) + ": "
                                + e.getMessage(),
                        e);
            }
        }
    }

    /** DuckDB's own advice is incomplete, because it does not know that the types come from other files or rows. */
    private String advice(FormatException error) {
        boolean isMismatch = DuckErrors.isTypeMismatch(error);
        String advice = " (DuckDB's options are given as --read %s.OPTION=VALUE)";
        if (table.kind() == Table.Kind.PARQUET) {
            advice = !isUnion() && (isMismatch || DuckErrors.suggestsUnionByName(error))
                    ? " with the schema of the first file (try --read %s.union_by_name=true)"
                    : "";
        } else if (isMismatch && DuckErrors.namesDateType(error)) {
            advice = " (give the format of its dates with --read %1$s.dateformat or %1$s.timestampformat)";
        } else if (isMismatch && table.declared().isEmpty()) {
            advice = " with the detected types (try --read %s.sample_size=-1)";
        }
        return advice.formatted(table.name());
    }
}
