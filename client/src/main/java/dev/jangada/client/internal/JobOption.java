package dev.jangada.client.internal;

import dev.jangada.api.Priority;
import dev.jangada.api.format.Codec;
import dev.jangada.client.Job;
import dev.jangada.common.ByteSizes;
import java.nio.file.Path;
import java.util.Locale;

/** The options that {@code jangada run} shares with {@link dev.jangada.client.Jangada#launch}. Each changes the job. */
public enum JobOption {
    OUTPUT(
            String.class,
            "DIR",
            "a new directory or data:NAME for the output; without it, the first records are printed"),
    OVERWRITE(boolean.class, "", "replace an existing output on success"),
    APPEND(
            boolean.class,
            "",
            "add to the data set, or the table of Iceberg or PostgreSQL, given as --output; existing keys of a data set get the new values"),
    COMPRESS(Codec.class, "gzip|zstd", "compress the output; Parquet and Avro use the codec inside their files"),
    REDUCE_TASKS(Integer.class, "N", "number of reduce tasks and of output parts"),
    SPLIT_SIZE(String.class, "SIZE", "input size of a map task, such as 256MiB or 2GB (default: grows with the input)"),
    CACHE(String.class, "DIR", "reuse the results of cache() that earlier jobs have left in this directory"),
    ARG(String[].class, "KEY=VALUE", "an argument for the job; may be repeated"),
    PRIORITY(
            Priority.class,
            "LEVEL",
            "low, normal (default), high (before your other jobs) or urgent (before all users; operators only)"),
    LIBRARY(Path[].class, "PATH", "a jar that the job needs, or a directory or quoted glob of jars; may be repeated");

    private final Class<?> type;
    private final String label;
    private final String description;

    JobOption(Class<?> type, String label, String description) {
        this.type = type;
        this.label = label;
        this.description = description;
    }

    /** Returns the name on the command line, such as {@code --split-size}. */
    public String option() {
        return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the class of the value: {@code boolean} for a flag, and an array for an option that may be repeated. */
    public Class<?> type() {
        return type;
    }

    /** Returns the placeholder for the value in a usage message; empty for a flag. */
    public String label() {
        return label;
    }

    public String description() {
        return description;
    }

    /**
     * Applies one occurrence of this option to a job.
     *
     * @param value the option's value; a flag ignores it
     * @throws IllegalArgumentException if the value is invalid
     */
    public Job apply(Job job, String value) {
        return switch (this) {
            case OUTPUT -> job.output(value);
            case OVERWRITE -> job.overwrite();
            case APPEND -> job.append();
            case COMPRESS -> job.compress(constant(Codec.values(), "gzip or zstd", value));
            case PRIORITY -> job.priority(constant(Priority.values(), "low, normal, high or urgent", value));
            case CACHE -> job.cache(value);
            case REDUCE_TASKS -> job.reducers(atLeastOne(value));
            case SPLIT_SIZE -> job.splitSize(ByteSizes.parse(option(), value));
            case LIBRARY -> {
                Job result = job;
                for (Path jar : LibraryJars.of(value)) {
                    result = result.library(jar);
                }
                yield result;
            }
            case ARG -> {
                int equals = value.indexOf('=');
                if (equals < 1) {
                    throw invalid(label, value);
                }
                yield job.arg(value.substring(0, equals), value.substring(equals + 1));
            }
        };
    }

    private <E extends Enum<E>> E constant(E[] constants, String expected, String value) {
        for (E constant : constants) {
            if (constant.name().equalsIgnoreCase(value)) {
                return constant;
            }
        }
        throw invalid(expected, value);
    }

    private int atLeastOne(String value) {
        int number;
        try {
            number = Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw invalid("a number", value);
        }
        if (number < 1) {
            throw new IllegalArgumentException(option() + " must be at least 1, not " + number);
        }
        return number;
    }

    private IllegalArgumentException invalid(String expected, String value) {
        return new IllegalArgumentException(option() + " takes " + expected + ", not '" + value + "'");
    }
}
