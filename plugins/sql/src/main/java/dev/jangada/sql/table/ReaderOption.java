package dev.jangada.sql.table;

import java.util.Locale;

/** A named argument of DuckDB's readers. */
public enum ReaderOption {
    ALL_VARCHAR(Use.DETECTION),
    AUTO_DETECT(Use.INTERNAL),
    BINARY_AS_STRING(Use.READING),
    BOUND_SCHEMA(Use.INTERNAL),
    COLUMNS(Use.DETECTION),
    COMMENT(Use.READING),
    DATEFORMAT(Use.READING),
    DECIMAL_SEPARATOR(Use.READING),
    DELIM(Use.READING),
    ENCODING(Use.READING),
    ESCAPE(Use.READING),
    FILES_TO_SNIFF(Use.INTERNAL),
    HEADER(Use.READING),
    IGNORE_ERRORS(Use.READING),
    MAXIMUM_DEPTH(Use.DETECTION),
    MAXIMUM_SAMPLE_FILES(Use.INTERNAL),
    NAMES(Use.DETECTION),
    NORMALIZE_NAMES(Use.DETECTION),
    NULL_PADDING(Use.READING),
    NULLSTR(Use.READING),
    QUOTE(Use.READING),
    RECORDS(Use.INTERNAL),
    SAMPLE_SIZE(Use.DETECTION),
    SKIP(Use.READING),
    THOUSANDS(Use.READING),
    TIMESTAMPFORMAT(Use.READING),
    TYPES(Use.DETECTION),
    UNION_BY_NAME(Use.READING);

    /** Who sets an option, and when it is needed. */
    enum Use {
        /** A user may set it, and it only affects the schema. */
        DETECTION,
        /** A user may set it, and tasks need it too. It means the same for a split as for a whole file. */
        READING,
        /** Only we set it. */
        INTERNAL
    }

    private final Use use;

    ReaderOption(Use use) {
        this.use = use;
    }

    Use use() {
        return use;
    }

    /** Returns the name that users and DuckDB write. */
    String sql() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether this is the format of dates or of timestamps. */
    boolean isTimeFormat() {
        return this == DATEFORMAT || this == TIMESTAMPFORMAT;
    }
}
