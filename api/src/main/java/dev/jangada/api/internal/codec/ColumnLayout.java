package dev.jangada.api.internal.codec;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.Utf8;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The names of the text columns of a record class, or the reason why the class has no text form. It is filled in by
 * {@link #of} and is read-only afterwards.
 */
public final class ColumnLayout {
    private final String record;
    private final List<String> names = new ArrayList<>();
    /** The name of the List component that the last columns belong to, if any. */
    private @Nullable String list;
    /** The number of columns of each element of that List. */
    private int repeated;

    private @Nullable String refusal;

    private ColumnLayout(String record) {
        this.record = record;
    }

    public static ColumnLayout of(RecordCodec record) {
        ColumnLayout names = new ColumnLayout(record.typeName());
        record.nameColumns("", names);
        return names;
    }

    public void add(String name) {
        requireNoList();
        names.add(name);
    }

    /** Declares that the last columns are those of a List element, and repeat for each element. */
    void repeat(String name, int columns) {
        requireNoList();
        list = name;
        repeated = columns;
    }

    /** Rejects a List that is followed or enclosed by something else, because a reader could not find its end. */
    void requireNoList() {
        if (list != null) {
            reject(
                    list,
                    "List, which lines can have only as the last of all components, not within an Optional or another List:"
                            + " move it to the end, or make it a String");
        }
    }

    void rejectMap(String name) {
        reject(name, "Map, for which lines have no columns: make each of its entries a record, or the Map a String");
    }

    private void reject(String name, String why) {
        if (refusal == null) {
            refusal = refusal(name, why);
        }
    }

    private String refusal(String name, String why) {
        return "a " + record + " can't be a line of text: its component " + name + " is a " + why;
    }

    /**
     * Checks that the records have a text form.
     *
     * @param endsLine whether the record is the last on its line
     * @throws JobDefinitionException if they have none
     */
    public void check(boolean endsLine) {
        if (refusal != null) {
            throw new JobDefinitionException(refusal);
        } else if (!endsLine && list != null) {
            throw new JobDefinitionException(refusal(
                    list,
                    "List, which lines can have only at their end, and here a value follows the key:"
                            + " make the List a part of the value, or write keys only"));
        }
    }

    /**
     * Returns a reader for the columns of a line.
     *
     * @throws JobDefinitionException if the line has the wrong number of columns
     */
    public ColumnReader read(Utf8 line) {
        int columns = count(line);
        int more = columns - names.size();
        boolean isFit = list == null ? more == 0 : (more >= 0 && more % repeated == 0) || isListEmpty(line, more);
        if (!isFit) {
            String repeat = repeated > 1 ? ", the last " + repeated + " again and again" : " or more";
            throw new JobDefinitionException("the line has " + columns + (columns == 1 ? " column" : " columns")
                    + ", and a " + record + " has " + names.size() + (list == null ? "" : repeat)
                    + ", with tabs between them (" + String.join(", ", names) + "): " + quoted(line));
        }
        return new ColumnReader(line, this);
    }

    /** Returns the number of columns in a line. */
    public static int count(Utf8 line) {
        int columns = 1;
        for (int tab = line.indexOf((byte) '\t'); tab >= 0; tab = line.indexOf((byte) '\t', tab + 1)) {
            columns++;
        }
        return columns;
    }

    /** An empty List takes one empty column, however many columns an element has. */
    private boolean isListEmpty(Utf8 line, int more) {
        return more == 1 - repeated && (line.isEmpty() || line.byteAt(line.length() - 1) == '\t');
    }

    /** Returns the exception for an invalid column, whose number starts at 1. */
    JobDefinitionException invalidColumn(int number, Utf8 column, IllegalArgumentException why) {
        int beyond = number - names.size();
        String name = names.get(beyond <= 0 ? number - 1 : names.size() - repeated + (beyond - 1) % repeated);
        boolean isHeading = column.toString().equalsIgnoreCase(name.substring(name.lastIndexOf('.') + 1));
        return new JobDefinitionException(
                "column " + number + " (" + name + ") of a " + record + " " + why.getMessage() + ": " + quoted(column)
                        + (isHeading
                                ? "; leave out the line with the names of columns, see readTsv in the job guide"
                                : ""),
                why);
    }

    private static String quoted(Utf8 text) {
        return PrintableText.quoted(text.bytes(), text.offset(), text.offset() + text.length());
    }
}
