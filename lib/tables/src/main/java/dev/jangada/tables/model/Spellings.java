package dev.jangada.tables.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.internal.text.PrintableText;
import java.net.URLDecoder;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Matches fields with the names in a file, by the notes that a {@link ColumnSurvey} has made for the whole input. What
 * a field reads therefore does not depend on the row, or on how the input is split. This class is immutable. In all
 * methods, {@code path} is the name of the enclosing column.
 */
public sealed class Spellings permits ColumnSurvey {

    /** The mark of a similar column that is not the column of any field. */
    static final String OTHER = "-";

    /** The mark of the member that a field reads in place of the one with its exact name. */
    static final String CHOSEN = "=";

    /** The mark of a field whose member the survey has not found. */
    static final String UNSEEN = "?";

    /** The mark of a field that reads a column such as {@code _id}, because the survey has not found its exact name. */
    static final String PREFIXED = "_";

    private final Set<String> notes;

    /** Takes the result of a survey. Without notes, members match only by their exact names. */
    public Spellings(String survey) {
        notes = Stream.of(survey.split("&"))
                .map(note -> URLDecoder.decode(note, UTF_8))
                .collect(Collectors.toSet());
    }

    /** Returns the indexes of the columns of a header that match one of the fields. */
    List<Integer> columns(String path, Shape.Field field, ColumnNames fields, ColumnNames columns) {
        return columns.matches(field, fields).stream()
                .filter(i -> columns.get(i).equals(field.column()) || !isOther(path, columns.get(i)))
                .toList();
    }

    private boolean isOther(String path, String name) {
        return notes.contains(OTHER + ColumnNames.child(path, name));
    }

    /** Throws if the survey would have found two different columns for a field, had it seen this header. */
    void check(Scan scan, String path, Shape.Field field, ColumnNames fields, ColumnNames columns)
            throws FormatException {
        String column = ColumnNames.child(path, field.column());
        boolean hasExact = columns.contains(field.column());
        boolean isPrefixed = notes.contains(PREFIXED + column);
        if ((hasExact && isPrefixed)
                || columns.similar(field, fields).stream()
                        .map(columns::get)
                        .anyMatch(
                                name -> !isOther(path, name) && (hasExact || (name.startsWith("_") && !isPrefixed)))) {
            throw scan.failure("shows that the input has different columns that match " + PrintableText.quoted(column)
                    + "; its columns are " + columns + ": name the column to read with @Column");
        }
    }

    /** Announces a field that the members of rows set, unless a directory provides it. */
    public void expect(String path, Shape.Field field, boolean isInDirectory) {}

    /**
     * Returns the index of the field that a member of a row sets, or {@link ColumnNames#MISSING}.
     *
     * @param names the columns of the fields
     * @throws FormatException if the survey would have decided otherwise, had it seen this member
     */
    public int member(Scan scan, String path, List<Shape.Field> fields, ColumnNames names, String name)
            throws FormatException {
        int index = field(fields, names, name);
        if (index == ColumnNames.MISSING || notes.contains(CHOSEN + ColumnNames.child(path, name))) {
            return index;
        }
        String column = ColumnNames.child(path, fields.get(index).column());
        boolean isExact = name.equals(fields.get(index).column());
        String chosen = ColumnNames.normalize(CHOSEN + column);
        if ((!isExact && notes.contains(UNSEEN + column))
                || (!fields.get(index).isExact()
                        && notes.stream().map(ColumnNames::normalize).anyMatch(chosen::equals))) {
            throw scan.failure("has the member " + PrintableText.quoted(name) + ", which matches "
                    + PrintableText.quoted(column) + ", but the first rows of the input lack it or spell it otherwise:"
                    + " name the member to read with @Column");
        }
        return isExact ? index : ColumnNames.MISSING;
    }

    /** Returns the index of the first field that a name matches. */
    static int field(List<Shape.Field> fields, ColumnNames names, String name) {
        for (int index : names.matches(name)) {
            if (!fields.get(index).isExact() || names.contains(name)) {
                return index;
            }
        }
        return ColumnNames.MISSING;
    }
}
