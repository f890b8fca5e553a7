package dev.jangada.tables.model;

import dev.jangada.api.text.Utf8;
import java.util.Locale;
import java.util.Set;

/**
 * The texts that people and programs write for a missing value. They are missing values only among numbers, dates,
 * times and truth values: in a column of text, {@code NA} may be Namibia.
 */
public final class Markers {
    private static final Set<String> ALL = Set.of(
            ("na|n/a|n.a.|n.a|n\\a|<na>|nan|nat|null|(null)|<null>|[null]|none|nil|<nil>|undefined|\\n|missing|unknown"
                            + "|not available|not applicable|no data|(blank)|nd|n/d|n.d.|s/d|k.a.|n/c"
                            + "|#n/a|#n/a n/a|#na|#nv|#n/d|#null!|#div/0!|#value!|#ref!|#num!|#name?"
                            + "|?|??|???|-|--|---|\u2013|\u2014|.|..|...|\u2026|:|*|**|***"
                            + "|0000-00-00|0000-00-00 00:00:00")
                    .split("\\|"));

    private static final int MAX_LENGTH = 20;

    private Markers() {}

    /** Returns whether a text without padding is a marker, in any case. */
    public static boolean isMarker(String text) {
        return !text.isEmpty()
                && text.length() <= MAX_LENGTH
                && (!isDigit(text.charAt(text.length() - 1)) || text.startsWith("0000-"))
                && ALL.contains(text.toLowerCase(Locale.ROOT));
    }

    /** Returns false for nearly all numbers and dates, without decoding them. The text must not be empty. */
    public static boolean mayBeMarkerOrPadded(Utf8 text) {
        byte first = text.byteAt(0);
        byte last = text.byteAt(text.length() - 1);
        boolean isZeroDate = first == '0' && text.length() > 4 && text.byteAt(4) == '-';
        return !(isDigit(first) || first == '-') || !(isDigit(last) || last == 'Z') || isZeroDate;
    }

    /** Removes white space from both ends, including the no-break spaces of spreadsheets. */
    public static String withoutPadding(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isSpace(text.charAt(start))) {
            start++;
        }
        while (start < end && isSpace(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    static boolean isSpace(char next) {
        return next == ' '
                || next == '\t'
                || (next > 0x7f ? Character.isSpaceChar(next) : next == '\r' || next == '\n');
    }

    static boolean isDigit(int next) {
        return next >= '0' && next <= '9';
    }
}
