package dev.jangada.tables;

import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.common.type.RecordedTypes;
import dev.jangada.common.type.RecordedTypes.Path;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.Times;
import dev.jangada.tables.model.TypeNames;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes rows to the writer of a CSV or JSON file, and records their types. Owned by one thread. */
final class TypeRecorder implements WriteFormat.Writer<Object>, RecordedTypes.Source {
    /** The most digits that Spark and DuckDB support in a decimal. */
    private static final int MAX_DIGITS = 38;

    private final WriteFormat.Writer<Object> out;
    private final List<String> partitions;
    private final RecordedTypes types = new RecordedTypes();

    /** The shape of the previous record. */
    private Shape.@Nullable Struct shape;

    /** Examines a record of that shape. It is null if the shape alone decides the types. */
    private @Nullable Consumer<Object> examiner;

    /** Creates a writer of {@link Row}s, each of which has its own shape. Directories hold some of their columns. */
    TypeRecorder(WriteFormat.Writer<Object> out, List<String> partitions) {
        this.out = out;
        this.partitions = partitions;
    }

    /** Creates a writer of records that all have one shape. */
    TypeRecorder(WriteFormat.Writer<Object> out, Shape.Struct shape) {
        this(out, List.of());
        this.examiner = addFields(Path.ROW, shape);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Most rows share their shape, and an equal one only costs time.
    public void write(Object record) throws IOException {
        out.write(record);
        if (record instanceof Row row && row.columns.shape != shape) {
            shape = row.columns.shape;
            examiner = addFields(Path.ROW, row.columns.shape);
        }
        if (examiner != null) {
            examiner.accept(record instanceof Row row ? row.values : record);
        }
    }

    /** Records what a shape says. Returns what examines its values, or null if they cannot add anything. */
    private @Nullable Consumer<Object> add(Path path, Shape declared) {
        Consumer<Object> present = addContent(path, declared.content());
        if (present == null) {
            return null;
        }
        return stored -> {
            Object value = RowWriter.present(declared, stored);
            if (value != null) {
                present.accept(value);
            }
        };
    }

    private @Nullable Consumer<Object> addContent(Path path, Shape content) {
        if (content instanceof Shape.ListOf list) {
            types.add(path, "list");
            Consumer<Object> each = add(path.elements(), list.element());
            return each == null ? null : value -> ((List<?>) value).forEach(each);
        } else if (content instanceof Shape.MapOf map) {
            types.add(path, "map");
            Consumer<Object> each = map.key() instanceof Shape.Scalar ? add(path.elements(), map.value()) : null;
            return each == null ? null : value -> ((Map<?, ?>) value).values().forEach(each);
        } else if (content instanceof Shape.Struct struct) {
            types.add(path, "record");
            return addFields(path, struct);
        }
        Shape.Scalar scalar = (Shape.Scalar) content;
        if (scalar.kind() == Primitive.DECIMAL && scalar.precision() == 0) {
            return decimals(path);
        } else if (scalar.kind() == Primitive.DECIMAL && scalar.scale() == 0 && DetectedValues.isGuess(scalar)) {
            types.add(path, "integer");
        } else if (!scalar.equals(RowSurvey.NULL)) {
            types.add(path, scalar.form().startsWith(Times.DURATION) ? "other" : TypeNames.of(scalar));
        }
        return null;
    }

    private @Nullable Consumer<Object> addFields(Path path, Shape.Struct struct) {
        List<Consumer<Object>> fields = new ArrayList<>();
        for (int i = 0; i < struct.fields().size(); i++) {
            int index = i;
            Shape.Field field = struct.fields().get(i);
            boolean isLeftOut = field.column().equals(DetectedValues.REST)
                    || (path.depth() == 0 && partitions.contains(field.column()));
            Consumer<Object> each = isLeftOut ? null : add(path.member(field.column()), field.shape());
            if (each != null) {
                fields.add(record -> each.accept(struct.get(record, index)));
            }
        }
        return fields.isEmpty() ? null : record -> fields.forEach(field -> field.accept(record));
    }

    /** A decimal without a declared size needs as many digits as its values have, before and after the point. */
    private Consumer<Object> decimals(Path path) {
        BitSet wholeDigits = new BitSet();
        BitSet scales = new BitSet();
        types.add(path, "decimal");
        return value -> {
            BigDecimal number = (BigDecimal) value;
            addCount(path, "digits ", (long) number.precision() - number.scale(), wholeDigits);
            addCount(path, "scale ", number.scale(), scales);
        };
    }

    private void addCount(Path path, String prefix, long count, BitSet known) {
        int bounded = (int) Math.max(0, Math.min(MAX_DIGITS + 1, count));
        if (!known.get(bounded)) {
            known.set(bounded);
            types.add(path, prefix + bounded);
        }
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    @Override
    public RecordedTypes recordedTypes() {
        return types;
    }
}
