package dev.jangada.tables.model;

import dev.jangada.api.internal.text.PrintableText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * An index of the names of some columns, which matches the components of a record with them. The time for a search does
 * not depend on the number of columns. Immutable.
 */
public final class ColumnNames {

    /** The index of a column that the file does not have. */
    public static final int MISSING = -1;

    /** The most columns of a table without a record class. A sheet of Excel has 16,384. */
    public static final int MAX_COLUMNS = 20_000;

    /** The most names in a message. */
    public static final int MAX_SHOWN = 30;

    private final List<String> names;
    private final Map<String, List<Integer>> exact = new HashMap<>();
    private final Map<String, List<Integer>> normalized = new HashMap<>();

    public ColumnNames(List<String> names) {
        this.names = names;
        for (int i = 0; i < names.size(); i++) {
            exact.computeIfAbsent(names.get(i), absent -> new ArrayList<>(1)).add(i);
            normalized
                    .computeIfAbsent(normalize(names.get(i)), absent -> new ArrayList<>(1))
                    .add(i);
        }
    }

    /** Returns the index of the columns that some fields name. */
    public static ColumnNames of(List<Shape.Field> fields) {
        return new ColumnNames(fields.stream().map(Shape.Field::column).toList());
    }

    public String get(int index) {
        return names.get(index);
    }

    boolean contains(String name) {
        return exact.containsKey(name);
    }

    /** Returns a name in lower case and without underscores, hyphens and spaces. */
    public static String normalize(String name) {
        return name.replace("_", "").replace("-", "").replace(" ", "").toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the indexes of the columns that have exactly this name, or else of those whose normalized names are
     * equal.
     */
    public List<Integer> matches(String name) {
        List<Integer> found = exact.get(name);
        return found != null ? found : alike(name);
    }

    /** Returns the columns whose normalized names equal that of a name. */
    List<Integer> alike(String name) {
        return normalized.getOrDefault(normalize(name), List.of());
    }

    /** Returns the columns that match one of the {@code fields} of a record. */
    List<Integer> matches(Shape.Field field, ColumnNames fields) {
        List<Integer> found = exact.get(field.column());
        return found != null ? found : similar(field, fields);
    }

    /** Returns the columns that match a field by another name. The exact name of one field matches no other. */
    List<Integer> similar(Shape.Field field, ColumnNames fields) {
        return field.isExact()
                ? List.of()
                : alike(field.column()).stream()
                        .filter(i -> !fields.contains(names.get(i)))
                        .toList();
    }

    /** Lists the first names for a message. */
    @Override
    public String toString() {
        return list(names);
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
