package dev.jangada.api.internal.codec;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.Utf8;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Names the columns that lines of text have for records of a class, or says why there can be no such lines. */
public final class ColumnLayout {
    private final String record;
    private final List<String> names = new ArrayList<>();
    /** The List that the last columns belong to. */
    private @Nullable String list;
    /** How many columns each of its elements has. */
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

    /** The last columns are those of an element of a List, and come as often as it has elements. */
    void repeat(String name, int columns) {
        requireNoList();
        list = name;
        repeated = columns;
    }

    /** A List that something follows or surrounds has no end that could be seen. */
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
     * Checks that there are columns.
     *
     * @param endsLine whether nothing follows them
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
     * Begins to read a line.
     *
     * @throws JobDefinitionException when it has more or fewer columns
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

    /** How many columns a line has. */
    public static int count(Utf8 line) {
        int columns = 1;
        for (int tab = line.indexOf((byte) '\t'); tab >= 0; tab = line.indexOf((byte) '\t', tab + 1)) {
            columns++;
        }
        return columns;
    }

    /** Then there is one column instead of those of an element. */
    private boolean isListEmpty(Utf8 line, int more) {
        return more == 1 - repeated && (line.isEmpty() || line.byteAt(line.length() - 1) == '\t');
    }

    /** The refusal of a column that is not what it has to be. */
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
