package dev.jangada.sql.duck;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The outermost part of a {@link SqlType}. A test compares the constants with DuckDB's catalog. */
public enum TypeKind {
    BOOLEAN,
    TINYINT,
    SMALLINT,
    INTEGER,
    BIGINT,
    HUGEINT,
    UTINYINT,
    USMALLINT,
    UINTEGER,
    UBIGINT,
    UHUGEINT,
    BIGNUM,
    FLOAT,
    DOUBLE,
    DECIMAL,
    DATE,
    TIME,
    TIME_NS,
    TIME_WITH_TIME_ZONE,
    TIMESTAMP,
    TIMESTAMP_S,
    TIMESTAMP_MS,
    TIMESTAMP_NS,
    TIMESTAMP_WITH_TIME_ZONE,
    TIMESTAMPTZ_NS,
    INTERVAL,
    UUID,
    VARCHAR,
    BLOB,
    BIT,
    ENUM,
    /** The type of a column that has only nulls. */
    NULL,
    /** A list, or an array of a fixed length. */
    LIST,
    MAP,
    STRUCT,
    /** A struct whose fields have no names. */
    TUPLE,
    /** A struct or a tuple without fields. */
    EMPTY_STRUCT,
    UNION,
    VARIANT,
    /** A geometry without a coordinate system. */
    GEOMETRY,
    AGGREGATE_STATE,
    TYPE,
    /** Any other type, such as JSON. */
    OTHER;

    private static final Map<String, TypeKind> PLAIN = plainNames();
    private static final List<TypeKind> WITH_PARAMETERS = List.of(DECIMAL, ENUM, MAP, STRUCT, TUPLE, UNION);

    private static Map<String, TypeKind> plainNames() {
        Map<String, TypeKind> kinds = new HashMap<>();
        for (TypeKind kind : values()) {
            kinds.put(kind.name(), kind);
        }
        kinds.put("TIME WITH TIME ZONE", TIME_WITH_TIME_ZONE);
        kinds.put("TIMESTAMP WITH TIME ZONE", TIMESTAMP_WITH_TIME_ZONE);
        kinds.put("\"NULL\"", NULL);
        kinds.put("STRUCT", EMPTY_STRUCT);
        kinds.put("TUPLE", EMPTY_STRUCT);
        return Map.copyOf(kinds);
    }

    /** Returns the kind of a type as DuckDB prints it. */
    static TypeKind of(String sql) {
        int open = sql.indexOf('(');
        if (sql.endsWith("]")) {
            return LIST;
        } else if (open < 0) {
            return PLAIN.getOrDefault(sql, OTHER);
        }
        String name = sql.substring(0, open);
        return WITH_PARAMETERS.stream()
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .orElse(OTHER);
    }

    /** Returns whether this is an integer of a fixed width. */
    public boolean isInteger() {
        return switch (this) {
            case TINYINT, SMALLINT, INTEGER, BIGINT, HUGEINT, UTINYINT, USMALLINT, UINTEGER, UBIGINT, UHUGEINT -> true;
            default -> false;
        };
    }

    public boolean isFloatingPoint() {
        return this == FLOAT || this == DOUBLE;
    }

    /** Returns whether this is a number of a fixed width. */
    public boolean isNumber() {
        return isInteger() || isFloatingPoint() || this == DECIMAL;
    }

    public boolean isTimestamp() {
        return switch (this) {
            case TIMESTAMP, TIMESTAMP_S, TIMESTAMP_MS, TIMESTAMP_NS, TIMESTAMP_WITH_TIME_ZONE, TIMESTAMPTZ_NS -> true;
            default -> false;
        };
    }

    /** Returns whether this is a date, a time of day or a timestamp. */
    public boolean isDateOrTime() {
        return this == DATE || this == TIME || this == TIME_NS || this == TIME_WITH_TIME_ZONE || isTimestamp();
    }

    /** Returns whether all values take the same space in memory. */
    public boolean hasFixedWidth() {
        return isNumber() || isDateOrTime() || this == BOOLEAN || this == INTERVAL || this == UUID;
    }
}
