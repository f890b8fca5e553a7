package dev.jangada.planner.graph;

import dev.jangada.planner.transform.NamedOutputRecord;

/** Names the format in which records are written to the output parts. */
public enum OutputFormat {
    /** Lines: key, tab, value; in a map-only job the record. */
    TEXT,
    /** Lines as those of {@link #TEXT}, in outputs of their own: what comes last are {@link NamedOutputRecord}. */
    TEXT_BY_NAME,
    /** Lines of keys. */
    KEYS,
    /** Lines of values. */
    VALUES,
    /** The bytes of values (in a map-only job, of records) with nothing between. */
    RAW,
    /** Pairs as they are encoded, sorted and with an index: the parts of a named data set. */
    TABLE,
    /** Nothing is written, and there are no parts. */
    DISCARD
}
