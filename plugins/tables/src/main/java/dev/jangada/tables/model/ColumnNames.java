package dev.jangada.tables.model;

import dev.jangada.api.internal.text.PrintableText;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Matches the components of a record with the columns of a file. */
public final class ColumnNames {

    /** The index of a column that the file does not have. */
    public static final int MISSING = -1;

    private static final int MAX_SHOWN = 30;

    private ColumnNames() {}

    /** Returns a name in lower case and without underscores, hyphens and spaces. */
    public static String normalize(String name) {
        return name.replace("_", "").replace("-", "").replace(" ", "").toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the indexes of the columns that have exactly this name, or else of those whose normalized names are
     * equal.
     */
    public static List<Integer> matches(String name, List<String> columns) {
        List<Integer> exact = IntStream.range(0, columns.size())
                .filter(i -> columns.get(i).equals(name))
                .boxed()
                .toList();
        String normal = normalize(name);
        return !exact.isEmpty()
                ? exact
                : IntStream.range(0, columns.size())
                        .filter(i -> normalize(columns.get(i)).equals(normal))
                        .boxed()
                        .toList();
    }

    /** Returns the columns that match a field. A column with the exact name of one field matches no other. */
    static List<Integer> matches(Shape.Field field, List<Shape.Field> fields, List<String> columns) {
        return matches(field.column(), columns).stream()
                .filter(i -> columns.get(i).equals(field.column())
                        || (!field.isExact()
                                && fields.stream()
                                        .noneMatch(other -> other.column().equals(columns.get(i)))))
                .toList();
    }

    /** Lists the first names for a message. */
    public static String list(List<String> columns) {
        return columns.stream().limit(MAX_SHOWN).map(PrintableText::quoted).collect(Collectors.joining(", "))
                + (columns.size() > MAX_SHOWN ? " and " + (columns.size() - MAX_SHOWN) + " more" : "");
    }

    /** Returns the name of a nested column. {@code parent} is empty at the top level. */
    public static String child(String parent, String name) {
        return parent.isEmpty() ? name : parent + "." + name;
    }
}
