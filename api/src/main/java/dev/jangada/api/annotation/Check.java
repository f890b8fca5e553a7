package dev.jangada.api.annotation;

/** The checks that refuse a job whose result would be wrong. {@link SuppressCheck} turns one off. */
public enum Check {
    /** The job reads something that differs between the submitter and the workers, such as the environment. */
    HOST,
    /**
     * A result depends on what a variable or a field has kept from earlier records, or from another attempt. That
     * includes a seeded {@code Random}, and a static object that is not thread-safe.
     */
    STATE,
    /** Two functions capture one variable with different contents, but both would see only the last. */
    CAPTURE,
    /** A merge function is not associative, or the {@code merge} of an aggregate disagrees with its {@code add}. */
    MERGE,
    /** A combiner changes the result of its reduction. */
    COMBINER,
    /** A later operator discards the order of a sort. */
    LOST_ORDER,
    /** An {@code Optional} is tested only for null, which it never is. */
    OPTIONAL_NULL,
    /** A {@code Utf8} is compared with a {@code String}, which it never equals. */
    TEXT_COMPARISON,
    /** The {@code equals} or {@code compareTo} of a record disagrees with its components. Annotate the record. */
    RECORD_COMPARISON
}
