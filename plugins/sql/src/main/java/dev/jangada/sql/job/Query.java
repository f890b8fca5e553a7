package dev.jangada.sql.job;

import static java.util.Objects.requireNonNull;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.staged.StagePlanning;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.ByteSizes;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.logical.Plan;
import dev.jangada.sql.physical.Sizing;
import dev.jangada.sql.script.Script;
import dev.jangada.tables.describe.TableOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A script with its tables and options, as the user has given them. Immutable.
 *
 * @param inputs the name of the job's input for each table of files
 * @param dataSets for each table that the job computes, its columns if they are known
 * @param options {@code memory}, {@code broadcast-limit}, {@code time-zone}, {@code TABLE.OPTION} for the readers, and
 *     {@code limit} for the most rows of the result
 */
public record Query(
        String text,
        SortedMap<String, String> inputs,
        SortedMap<String, Optional<Columns>> dataSets,
        SortedMap<String, String> options) {
    /** The prefix of the options that are the values of parameters, as SQL. */
    public static final String PARAMETER = "$.";

    /** The last script. Every step and task asks for it several times, and a list of ids makes it long. */
    private static final AtomicReference<Map.@Nullable Entry<Query, Script>> PARSED = new AtomicReference<>();

    /** DuckDB needs about this much for its buffers alone. */
    private static final long MIN_MEMORY_BYTES = 128 << 20;

    /**
     * The columns of a data set.
     *
     * @param emptyFile a Parquet file without rows
     * @param isExact whether the rows have exactly these types. Otherwise they only serve to find mistakes early
     */
    public record Columns(Utf8 emptyFile, boolean isExact) {}

    /** Refuses unknown options, and tables whose names differ only in case. */
    public Query {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Stream.concat(inputs.keySet().stream(), dataSets.keySet().stream())
                .filter(name -> !names.add(name))
                .forEach(name -> {
                    throw new JobDefinitionException(
                            "two tables are named " + name + ", and SQL ignores case: rename one");
                });
        for (String option : options.keySet()) {
            String[] parts = option.split("\\.", 2);
            if (parts.length == 1
                    ? !option.matches("memory|broadcast-limit|time-zone|limit")
                    : !inputs.containsKey(parts[0]) && !option.startsWith(PARAMETER)) {
                throw new JobDefinitionException("unknown option '" + option
                        + "': write TABLE.OPTION with one of the tables " + inputs.keySet());
            }
        }
        inputs.keySet().forEach(table -> TableOptions.parse(below(table + ".", options)));
        bytes(options, "broadcast-limit", 0);
        if (bytes(options, "memory", MIN_MEMORY_BYTES) < MIN_MEMORY_BYTES) {
            throw new JobDefinitionException(
                    "the memory of a task must be at least 128MiB, not " + options.get("memory"));
        }
    }

    private static long bytes(Map<String, String> options, String name, long otherwise) {
        String text = options.get(name);
        try {
            return text == null ? otherwise : text.equals("0") ? 0 : ByteSizes.parse(name, text);
        } catch (IllegalArgumentException e) {
            throw new JobDefinitionException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the settings. An executor has the time zone of the submitter. */
    Duck.Settings settings() {
        return new Duck.Settings(
                bytes(options, "memory", 1L << 30),
                script().timeZone()
                        .orElse(options.getOrDefault(
                                "time-zone", TimeZone.getDefault().getID())));
    }

    Sizing sizing(StagePlanning planning) {
        long memory = settings().memoryBytes();
        return new Sizing(
                memory,
                bytes(options, "broadcast-limit", memory / 16),
                planning.parallelism(),
                planning.fixedPartitions(),
                planning.fixedSplitBytes());
    }

    /** Returns the names of all tables. */
    List<String> tables() {
        return Stream.concat(inputs.keySet().stream(), dataSets.keySet().stream())
                .toList();
    }

    String inputOf(String table) {
        return requireNonNull(inputs.get(table));
    }

    SortedMap<String, String> optionsOf(String table) {
        return below(table + ".", options);
    }

    /** Returns the options with a prefix, without it. */
    public static SortedMap<String, String> below(String prefix, Map<String, String> options) {
        SortedMap<String, String> own = new TreeMap<>();
        options.forEach((name, value) -> {
            if (name.startsWith(prefix)) {
                own.put(name.substring(prefix.length()), value);
            }
        });
        return own;
    }

    /** Returns the part of the result that is wanted. */
    Plan limited(Plan result) {
        return options.containsKey("limit") ? new Plan.Limit(result, Long.parseLong(options.get("limit")), 0) : result;
    }

    /** Parses the text. */
    public Script script() {
        Map.Entry<Query, Script> known = PARSED.get();
        if (known == null || !known.getKey().equals(this)) {
            known = Map.entry(this, Script.parse(text, below(PARAMETER, options)));
            PARSED.set(known);
        }
        return known.getValue();
    }
}
