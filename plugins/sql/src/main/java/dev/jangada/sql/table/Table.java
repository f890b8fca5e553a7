package dev.jangada.sql.table;

import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.api.staged.Size;
import dev.jangada.sql.duck.Column;
import dev.jangada.tables.csv.CsvDialect;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What planning has found out about a table. Immutable.
 *
 * @param stored the columns in the files
 * @param declared the names of the stored columns whose types the user has given
 * @param undetected the names of the CSV columns that are text only because DuckDB could not detect their types
 * @param fromPaths the columns whose values come from the paths of the files
 * @param size the estimated rows, and the stored bytes
 * @param pieces the number of files, or of parts of a data set
 * @param options the arguments of DuckDB's reader
 * @param header the first line of a CSV file whose columns are {@code stored}, or an empty string
 * @param quotesAreRegular whether the quotes of a CSV file show where its records start, or else the job fails
 * @param quotesAreAssumed whether {@code options} has a quote character that was neither given nor detected
 */
public record Table(
        String name,
        Kind kind,
        List<Column> stored,
        List<String> declared,
        List<String> undetected,
        List<Column> fromPaths,
        Size size,
        int pieces,
        ReaderOptions options,
        String header,
        boolean quotesAreRegular,
        boolean quotesAreAssumed) {

    /** Where the rows are. */
    public enum Kind {
        PARQUET,
        CSV,
        JSON,
        /** In Parquet files that an earlier step has written as blocks. */
        DATA_SET
    }

    /** Returns all columns. As in DuckDB, a directory replaces a stored column of the same name. */
    public List<Column> columns() {
        Map<String, Column> all = new LinkedHashMap<>();
        Stream.concat(stored.stream(), fromPaths.stream())
                .forEach(column -> all.merge(
                        column.name().toLowerCase(Locale.ROOT),
                        column,
                        (first, path) -> new Column(first.name(), path.type())));
        return List.copyOf(all.values());
    }

    /** Returns whether a column is the same for all rows of a file. */
    public boolean comesFromPath(String column) {
        return fromPaths.stream().anyMatch(each -> each.name().equalsIgnoreCase(column));
    }

    /** Returns what a user can do about a column in {@link #undetected}. */
    public String remedyForUndetected(String column) {
        return ("give its type, as in %1$s.types={%2$s: 'DOUBLE'} or 'VARCHAR'. For detection, give"
                                + " %1$s.sample_size=-1 if its first rows are empty, or %1$s.union_by_name=true if the files order their columns differently")
                        .formatted(name, literal(column))
                + (options.has(ReaderOption.NULLSTR)
                        ? ". If empty fields are null too, list them, as in " + name + ".nullstr=['NA', '']"
                        : "");
    }

    boolean isOn(ReaderOption option) {
        return options.isOn(option);
    }

    /** Returns the dialect with which records can be found in the middle of a CSV file, if there is one. */
    Optional<CsvDialect> dialect() {
        if (!quotesAreRegular
                || !options.skipsNoLines()
                || !options.hasText(ReaderOption.COMMENT, "")
                || options.has(ReaderOption.ENCODING)) {
            return Optional.empty();
        }
        return Stream.of(",", ";", "|", "\t")
                .filter(separator -> options.hasText(ReaderOption.DELIM, separator))
                .findFirst()
                .flatMap(separator -> quoting()
                        .map(quoting -> CsvDialect.DEFAULT
                                .withSeparator(separator.charAt(0))
                                .with(quoting)
                                .withMaxRecordBytes(SchemaDetector.MAX_LINE_BYTES)));
    }

    private Optional<CsvDialect.Quoting> quoting() {
        if (hasQuoteAndEscape("\"", "\"")) {
            return Optional.of(CsvDialect.Quoting.DOUBLED);
        } else if (hasQuoteAndEscape("\"", "\\")) {
            return Optional.of(CsvDialect.Quoting.BACKSLASH);
        }
        return hasQuoteAndEscape("", "") ? Optional.of(CsvDialect.Quoting.NONE) : Optional.empty();
    }

    private boolean hasQuoteAndEscape(String quote, String escape) {
        return options.hasText(ReaderOption.QUOTE, quote) && options.hasText(ReaderOption.ESCAPE, escape);
    }

    /** Returns a call of DuckDB's reader for local files. */
    static String reader(Kind kind, List<Path> files, ReaderOptions options) {
        return "read_" + kind.name().toLowerCase(Locale.ROOT) + "([" + list(files, file -> literal(file))
                + "], hive_partitioning = false" + options.arguments() + ")";
    }
}
