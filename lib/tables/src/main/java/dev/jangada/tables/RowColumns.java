package dev.jangada.tables;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.ShapeCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The names and shapes of the columns of a {@link Row}. Many rows share one instance. Immutable and thread-safe. */
@SuppressWarnings("EnumOrdinal") // An encoding does not outlive its job.
final class RowColumns {

    private static final int MAX_DERIVED = 16;
    private static final int MAX_SUGGESTIONS = 5;

    /** What it means that a row lacks a column. The constants are in the order of increasing tolerance. */
    enum Absence {
        /** It is a mistake. */
        REFUSED,
        /** An output has a missing value there, but asking the row for the column is a mistake. */
        WRITTEN,
        /** It is a missing value. */
        ALLOWED;

        Absence or(Absence other) {
            return compareTo(other) < 0 ? other : this;
        }
    }

    final Shape.Struct shape;
    final Absence absence;
    final List<String> names;
    final byte[] encoded;

    /** The metadata of the file. Only its header has any, and it is not encoded. */
    final Map<String, String> metadata;

    private final Map<String, Integer> indexes = new HashMap<>();

    /** The results of {@link #derive}. A function usually changes all rows in the same way. */
    private final Map<Object, RowColumns> derived = new ConcurrentHashMap<>();

    RowColumns(byte[] encoded, Map<String, String> metadata) {
        this.metadata = metadata;
        ByteBuffer in = ByteBuffer.wrap(encoded);
        this.encoded = encoded;
        this.absence = Absence.values()[in.get()];
        this.shape = (Shape.Struct) ShapeCodec.readShape(in);
        this.names = shape.fields().stream().map(Shape.Field::column).toList();
        for (String name : names) {
            if (indexes.put(name, indexes.size()) != null) {
                throw new IllegalArgumentException(
                        "a row cannot have two columns named " + PrintableText.quoted(name) + ": rename one of them");
            }
        }
    }

    /** Returns the columns for some fields. It keeps only what their encoding keeps, so a shuffle changes nothing. */
    static RowColumns of(List<Shape.Field> fields, Absence absence) {
        ByteSink out = new ByteSink(256);
        out.write((byte) absence.ordinal());
        ShapeCodec.writeShape(Shape.Struct.ofArrays(fields), out);
        return new RowColumns(Arrays.copyOf(out.bytes(), out.length()), Map.of());
    }

    /** Returns the columns after a change. Equal keys must stand for equal changes. */
    RowColumns derive(Object key, Supplier<RowColumns> change) {
        return derived.size() < MAX_DERIVED || derived.containsKey(key)
                ? derived.computeIfAbsent(key, absent -> change.get())
                : change.get();
    }

    Shape.Field field(int index) {
        return shape.fields().get(index);
    }

    /** Returns the index of a column, or -1. */
    int indexOf(String name) {
        return indexes.getOrDefault(name, -1);
    }

    /** Returns the index of a column, or -1 if it is absent and that is allowed. */
    int find(String name) {
        return absence == Absence.ALLOWED ? indexOf(name) : require(name);
    }

    int require(String name) {
        if (indexOf(name) >= 0) {
            return indexOf(name);
        }
        String nearest = names.stream()
                .sorted(Comparator.comparingInt(
                        other -> distance(name.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT))))
                .limit(MAX_SUGGESTIONS)
                .map(PrintableText::quoted)
                .collect(Collectors.joining(", "));
        throw new IllegalArgumentException("the row has no column " + PrintableText.quoted(name)
                + (names.isEmpty() ? "" : "; the nearest names are " + nearest)
                + ". If only some rows have it, test has(...), or use find(...) and call allowMissingColumns() on"
                + " the format");
    }

    /** Returns the Levenshtein distance. */
    private static int distance(String first, String second) {
        int[] costs = IntStream.rangeClosed(0, second.length()).toArray();
        for (int i = 0; i < first.length(); i++) {
            int diagonal = costs[0]++;
            for (int j = 0; j < second.length(); j++) {
                int replaced = diagonal + (first.charAt(i) == second.charAt(j) ? 0 : 1);
                diagonal = costs[j + 1];
                costs[j + 1] = Math.min(replaced, Math.min(costs[j], diagonal) + 1);
            }
        }
        return costs[second.length()];
    }
}
