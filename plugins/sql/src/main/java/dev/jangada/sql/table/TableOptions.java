package dev.jangada.sql.table;

import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.api.format.FormatException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options that a user has given for a table. Immutable.
 *
 * @param format the format of the files, if it is not to be detected
 * @param addsFileName whether the table has the column {@code filename}
 * @param usesDirectories whether {@code key=value} directories become columns
 * @param directoryTypes the types of those columns, as SQL
 * @param sampledRows how many rows of a file decide the schema, or {@link #ALL_ROWS}
 * @param reader the options that DuckDB's reader gets
 */
public record TableOptions(
        Optional<String> format,
        boolean addsFileName,
        boolean usesDirectories,
        Optional<String> directoryTypes,
        long sampledRows,
        ReaderOptions reader) {
    /** DuckDB samples this many rows of a file by default. */
    static final int DEFAULT_SAMPLED_ROWS = 20_480;

    static final long ALL_ROWS = Long.MAX_VALUE;

    private static final String FORMAT = "format";
    private static final String FILENAME = "filename";
    private static final String HIVE_PARTITIONING = "hive_partitioning";
    private static final String HIVE_TYPES = "hive_types";

    /** A struct, a list, a quoted text or a truth value. Any other value is text without its quotes. */
    private static final Pattern SQL_VALUE = Pattern.compile("(?s)\\{.*}|\\[.*]|'.*'|true|false");

    /** Returns the names of the options that a table can have. */
    public static SortedSet<String> names() {
        return Stream.concat(
                        Stream.of(FORMAT, FILENAME, HIVE_PARTITIONING, HIVE_TYPES),
                        ofUsers().stream().map(ReaderOption::sql))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<ReaderOption> ofUsers() {
        return Stream.of(ReaderOption.values())
                .filter(option -> option.use() != ReaderOption.Use.INTERNAL)
                .toList();
    }

    /**
     * Parses the options of a table.
     *
     * @param texts the values as the user has written them, by some of the {@link #names}
     * @throws FormatException if an option must be true or false, but is neither
     */
    public static TableOptions parse(String table, Map<String, String> texts) throws FormatException {
        ReaderOptions reader = ReaderOptions.NONE;
        for (ReaderOption option : ofUsers()) {
            String text = texts.get(option.sql());
            if (text != null) {
                reader = switch (option) {
                    // Our own code looks at these. DuckDB checks the others.
                    case ALL_VARCHAR, IGNORE_ERRORS, UNION_BY_NAME ->
                        reader.with(option, isTrue(table, option.sql(), text));
                    case SKIP, SAMPLE_SIZE -> reader.with(option, text);
                    default -> reader.with(option, SQL_VALUE.matcher(text).matches() ? text : literal(text));
                };
            }
        }
        String rows = reader.value(ReaderOption.SAMPLE_SIZE).orElse("");
        return new TableOptions(
                Optional.ofNullable(texts.get(FORMAT)),
                isTrue(table, FILENAME, texts.getOrDefault(FILENAME, "false")),
                isTrue(table, HIVE_PARTITIONING, texts.getOrDefault(HIVE_PARTITIONING, "true")),
                Optional.ofNullable(texts.get(HIVE_TYPES)),
                rows.equals("-1") ? ALL_ROWS : rows.matches("\\d{1,15}") ? Long.parseLong(rows) : DEFAULT_SAMPLED_ROWS,
                reader);
    }

    private static boolean isTrue(String table, String option, String text) throws FormatException {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "1" -> true;
            case "false", "0" -> false;
            default ->
                throw new FormatException("the option " + table + "." + option + " must be true or false, not " + text);
        };
    }

    boolean samplesAllRows() {
        return sampledRows == ALL_ROWS;
    }

    boolean has(ReaderOption option) {
        return reader.has(option);
    }

    boolean isOn(ReaderOption option) {
        return reader.isOn(option);
    }
}
