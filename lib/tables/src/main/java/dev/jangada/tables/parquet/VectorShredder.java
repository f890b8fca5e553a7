package dev.jangada.tables.parquet;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.internal.codec.ColumnVectors;
import dev.jangada.api.internal.codec.GeneratedCode;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.Shape;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects records of immutable single values in {@link ColumnVectors}, and copies a batch of them into the chunks, one
 * column after the other. Owned by one thread.
 */
final class VectorShredder {
    private static final int MAX_ROWS = 256;

    /** A batch ends once its strings have this many characters. */
    private static final int MAX_CHARS = 1 << 18;

    /** A record may change these values after it was written, or they may be large. */
    private static final Set<Primitive> COPIED_AT_ONCE =
            Set.of(Primitive.TEXT, Primitive.BYTES, Primitive.EXACT_SUM, Primitive.JSON);

    private static final Set<Class<?>> WORDS = Set.of(long.class, int.class, short.class, byte.class, boolean.class);

    private final Shape.Struct shape;
    private final ColumnShredder root;
    private final ColumnVectors vectors;
    private final GeneratedCode splitter;

    /** The component of each column. Those that name the directories of a table have none. */
    private final int[] components;

    private final Object[] records = new Object[MAX_ROWS];

    /** The vectors that may hold strings. */
    private final @Nullable Object[][] texts;

    private int rows;
    private long chars;

    private VectorShredder(Shape.Struct shape, Class<?> record, ColumnShredder root) {
        this.shape = shape;
        this.root = root;
        this.vectors = new ColumnVectors(record, MAX_ROWS);
        this.splitter = vectors.splitter();
        List<String> names = Stream.of(record.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
        this.components = shape.fields().stream()
                .mapToInt(field -> names.indexOf(field.component()))
                .toArray();
        this.texts = IntStream.range(0, names.size())
                .filter(column -> vectors.type(column) == String.class || vectors.type(column) == Optional.class)
                .mapToObj(vectors::objects)
                .toArray(Object[][]::new);
    }

    /** Returns the shredder for the records of a shape, or null if they must be written one at a time. */
    static @Nullable VectorShredder of(Shape.Struct shape, ColumnShredder root) {
        boolean fits = shape.constructor() instanceof Shape.Constructor known
                && ColumnVectors.supports(known.record())
                && shape.fields().stream()
                        .allMatch(field -> field.shape().content() instanceof Shape.Scalar scalar
                                && !COPIED_AT_ONCE.contains(scalar.kind()));
        return fits ? new VectorShredder(shape, ((Shape.Constructor) shape.constructor()).record(), root) : null;
    }

    /** Adds a record, and returns whether the batch is full. */
    boolean add(Object record) {
        splitter.call(vectors, record, rows);
        for (@Nullable Object[] column : texts) {
            Object value = column[rows] instanceof Optional<?> maybe ? maybe.orElse(null) : column[rows];
            chars += value instanceof String text ? text.length() : 0;
        }
        records[rows++] = record;
        return rows == MAX_ROWS || chars > MAX_CHARS;
    }

    int rows() {
        return rows;
    }

    /** Copies the batch into the chunks, and empties it. */
    void drainTo(ChunkWriter[] chunks) throws FormatException {
        int count = rows;
        rows = 0;
        for (int column = 0; column < chunks.length; column++) {
            for (int row = copy(column, count, chunks[column]); row < count; row++) {
                root.child(column).write(shape.get(records[row], column), 0, chunks);
            }
        }
        if (chars > MAX_CHARS) { // Large values must not accumulate.
            Arrays.fill(records, "");
            Stream.of(texts).forEach(column -> Arrays.fill(column, null));
        }
        chars = 0;
    }

    /** Copies the values that need no conversion, and returns the first row that the general path has to write. */
    private int copy(int column, int count, ChunkWriter out) {
        Class<?> type = vectors.type(components[column]);
        if (!((Shape.Scalar) shape.fields().get(column).shape().content())
                .form()
                .isEmpty()) {
            return 0;
        } else if (type == String.class) {
            return out.addStrings(vectors.objects(components[column]), count);
        } else if (type == double.class) {
            long[] words = vectors.words(components[column]);
            for (int row = 0; row < count; row++) {
                words[row] = Double.doubleToLongBits(Double.longBitsToDouble(words[row])); // Every NaN is the same.
            }
        } else if (!WORDS.contains(type)) {
            return 0;
        }
        out.addWords(vectors.words(components[column]), count);
        return count;
    }
}
