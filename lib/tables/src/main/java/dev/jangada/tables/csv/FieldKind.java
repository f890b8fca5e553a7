package dev.jangada.tables.csv;

import dev.jangada.tables.model.Markers;
import dev.jangada.tables.model.NumberText;
import dev.jangada.tables.model.TimeText;
import java.util.regex.Pattern;

/** What a field looks like in any notation. It tells names from values, and decides no type. */
enum FieldKind {
    MISSING,
    NUMBER,
    /** A date or a time. */
    TIME,
    BOOLEAN,
    TEXT;

    private static final String MONTH = "(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}\\.?";

    private static final Pattern NUMBERS = Pattern.compile(
            "[-+\u2212(]?(R?\\p{Sc} ?)?-?[.,]?[0-9][0-9.,' \u00a0\u202f]*+([eE][-+]?[0-9]++)?[%\\p{Sc}]?\\)?");

    private static final Pattern TIMES = Pattern.compile(
            "([0-9]{1,4}[-/:][0-9]|[0-9]{1,4}\\.[0-9]{1,2}\\.[0-9]|([0-9]{1,2}[-. ]{1,2})?" + MONTH + "[-, ]+[0-9])"
                    + "[-+0-9.,:/ TZ]*+([AP]M|UTC|GMT)?",
            Pattern.CASE_INSENSITIVE);

    private static final int MAX_LENGTH = 100;

    /** Classifies a field without spaces around it. */
    static FieldKind of(String field) {
        if (field.isEmpty() || Markers.isMarker(field)) {
            return MISSING;
        } else if (field.equalsIgnoreCase("true") || field.equalsIgnoreCase("false")) {
            return BOOLEAN;
        }
        int digits = 0;
        for (int i = 0; i < field.length() && field.length() <= MAX_LENGTH; i++) {
            digits += field.charAt(i) >= '0' && field.charAt(i) <= '9' ? 1 : 0;
        }
        if (digits == 0 || digits == field.length()) {
            return digits == 0 ? TEXT : NUMBER;
        }
        if (TIMES.matcher(field).matches()) {
            return TIME;
        } else if (NUMBERS.matcher(field).matches() || NumberText.of(field) != null) {
            return NUMBER;
        }
        return TimeText.of(field) != null ? TIME : TEXT;
    }

    boolean isValue() {
        return this != MISSING && this != TEXT;
    }
}
