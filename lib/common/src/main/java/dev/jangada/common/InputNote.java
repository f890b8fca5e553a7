package dev.jangada.common;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.text.PrintableText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/**
 * Something unusual about an input, or a guess about it, that the summary of a job names. A reader {@linkplain #addTo
 * adds} it to its range, and it reaches the client as the name of a counter. All ranges of an input must choose from
 * the same few notes, because the counters of a job are limited.
 *
 * @param subject the first thing that the sentence of the kind names, or an empty string
 * @param detail the second such thing, or an empty string
 */
public record InputNote(Kind kind, String subject, String detail) {
    /** A task reports no more than this many notes. */
    public static final int MAX_NOTES = 16;

    private static final String PREFIX = "jangada.input.";
    private static final String BETWEEN = " | ";

    /** The masters refuse the name of a counter with more than 200 characters. */
    private static final int MAX_PART_LENGTH = 70;

    /** What a note says. In a sentence, {@code %1$s} is the subject and {@code %2$s} is the detail. */
    public enum Kind {
        SKIPPED_FILE("the file %1$s is not read, because its name starts with an underscore"),
        SEPARATOR("the separator is %1$s"),
        BACKSLASH_ESCAPES("a backslash escapes a quote"),
        NO_QUOTES("quotes are ordinary characters"),
        PADDING("the spaces around fields are left out"),
        TITLES("the lines above the table are titles or comments, and are left out"),
        TEXT_HEADER("the first row is taken for the header, although no column has numbers or dates below it"),
        UNITS("the row below the header has units, and is left out"),
        NO_HEADER("the first row is no header"),
        ROW_NAMES("the first column has no name in the header"),
        NO_ROWS("the table has no rows that would show the types of its columns"),
        EMPTY_ROWS("empty rows are left out"),
        COMMENTS("comments and notes between or below the rows are left out"),
        MISSING_VALUE("%2$s is a missing value in %1$s"),
        LATE_MISSING_VALUE("%1$s is a missing value in rows after the sample"),
        CODES("%1$s is text, because numbers would not keep all of its digits"),
        LEADING_ZEROS("the directories of %1$s are numbers, whose leading zeros are left out"),
        NUMBERS("the numbers in %1$s are written like %2$s"),
        PATTERN("the dates or times in %1$s have the pattern %2$s"),
        KEPT_AS_TEXT("%1$s is kept as text, because its values have several readings");

        private final String sentence;

        Kind(String sentence) {
            this.sentence = sentence;
        }

        private String prefix() {
            return PREFIX + name().toLowerCase(Locale.ROOT) + ".";
        }
    }

    /** A range that passes notes on to the summary. */
    public interface Sink {
        /** Receives a note, which may be a repetition. */
        void add(InputNote note);
    }

    /** Adds this note to the summary of the job that reads a range, if there is such a job. */
    public void addTo(InputRange range) {
        if (range instanceof Sink sink) {
            sink.add(this);
        }
    }

    /** Returns the name of the counter that stands for this note. */
    public String counter() {
        return kind.prefix() + shortened(subject).replace(BETWEEN, " / ") + BETWEEN + shortened(detail);
    }

    /** Returns this note as a sentence without a full stop. */
    public String sentence() {
        return String.format(Locale.ROOT, kind.sentence, "'" + shortened(subject) + "'", "'" + shortened(detail) + "'");
    }

    private static String shortened(String text) {
        String line = PrintableText.ofLine(text);
        return line.length() <= MAX_PART_LENGTH
                ? line
                : "..." + line.substring(line.length() - MAX_PART_LENGTH + 3).replaceFirst("^\\p{Cs}", "");
    }

    /** Returns the notes among the counters of a job, in the order of their kinds. */
    public static List<InputNote> in(Map<String, Long> counters) {
        List<InputNote> notes = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            for (String name : new TreeSet<>(counters.keySet())) {
                int between = name.indexOf(BETWEEN);
                if (name.startsWith(kind.prefix()) && between >= 0) {
                    notes.add(new InputNote(
                            kind,
                            name.substring(kind.prefix().length(), between),
                            name.substring(between + BETWEEN.length())));
                }
            }
        }
        return notes;
    }
}
