package dev.jangada.tables.model;

import dev.jangada.api.internal.text.PrintableText;

/**
 * Why a row is bad.
 *
 * @param description says what is wrong, and shows the value
 * @param remedy what the author of a Java job can do about it, or an empty string
 * @param column the column that has the problem, or an empty string if it is the whole row
 */
public record RowProblem(Kind kind, String description, String remedy, String column) {

    public RowProblem(Kind kind, String description, String remedy) {
        this(kind, description, remedy, "");
    }

    /** The problems that a caller treats in a special way. */
    public enum Kind {
        /** A row of a CSV file equals its header. */
        REPEATED_HEADER,
        /** A row of a CSV file has too few or too many fields. */
        FIELD_COUNT,
        /** A value does not fit the type of its column. */
        VALUE,
        /** Any other problem. */
        OTHER
    }

    /** Returns a problem that has no special kind and no separate remedy. */
    public static RowProblem of(String description) {
        return new RowProblem(Kind.OTHER, description, "");
    }

    /** Returns the problem of a column that must have a value, but has none. */
    static RowProblem missing(String column) {
        return new RowProblem(
                Kind.OTHER,
                "column " + PrintableText.quoted(column) + " is null or missing",
                "make the component an Optional",
                column);
    }

    /** Returns the description, followed by the remedy in parentheses. */
    public String message() {
        return remedy.isEmpty() ? description : description + " (" + remedy + ")";
    }
}
