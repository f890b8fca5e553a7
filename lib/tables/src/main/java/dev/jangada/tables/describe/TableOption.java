package dev.jangada.tables.describe;

import dev.jangada.api.error.JobDefinitionException;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The options of a table. Python and SQL spell them in lower case, and the command line has hyphens in them. */
public enum TableOption {
    /** csv, json, parquet or avro. By default, each file has the format that its content or its extension shows. */
    FORMAT,
    /** The types of some columns, by their names. */
    TYPES,
    /** If false, CSV fields are text, and JSON members keep their JSON values. */
    DETECT_TYPES,
    /** How much text decides the types: a size, or {@code all}. */
    SAMPLE,
    /** Whether files may have unrelated sets of columns. */
    ALLOW_MISSING_COLUMNS,
    /** If false, {@code key=value} directories add no columns. */
    PARTITIONS,
    /** The name of a further column with the path of each row's file. */
    FILE_COLUMN,
    /** fail or skip. */
    ON_ERROR,
    /** The most bad rows that a job may skip. */
    MAX_ERRORS,
    SEPARATOR,
    /** true, false or auto. */
    HEADER,
    /** The names of the columns of CSV files. */
    COLUMNS,
    NULLS,
    ENCODING,
    SKIP_LINES,
    COMMENTS,
    BACKSLASH_ESCAPES,
    NO_QUOTES,
    ALLOW_RAGGED_ROWS,
    /** fail, skip or keep. */
    REPEATED_HEADERS,
    /** skip or keep. */
    EMPTY_ROWS,
    /** fail, skip or keep. */
    TOTAL_ROW,
    TRIM_SPACES,
    DECIMAL_COMMA,
    /** Patterns of dates and times that a survey tries first. */
    PATTERNS,
    MAX_RECORD_BYTES;

    /** Returns the name that users write. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the option with a name, or throws {@link JobDefinitionException}. */
    public static TableOption named(String id) {
        return Stream.of(values())
                .filter(option -> option.id().equals(id.replace('-', '_')))
                .findFirst()
                .orElseThrow(() -> new JobDefinitionException("a table has no option '" + id + "': use one of "
                        + Stream.of(values()).map(TableOption::id).collect(Collectors.joining(", "))));
    }
}
