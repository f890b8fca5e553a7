package dev.jangada.tables.avro;

import dev.jangada.api.format.FormatException;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records in the blocks of a range. Fields that the record class does not have are skipped. Owned by one
 * thread.
 */
final class AvroRowReader extends RowReader {

    private final Scan scan;
    private final Container container;
    private final AvroTypes types;
    private final BlockDecoder in = new BlockDecoder();
    private final FieldsReader root;
    private final long start;
    private long blockOffset;
    private long blockRecords;
    private long taken;

    /** Reads one value, which is null if it is missing. */
    private interface ValueReader {
        @Nullable
        Object read() throws IOException;
    }

    /** Reads the fields of a record. */
    private interface FieldsReader {
        void read(Object[] values) throws IOException;
    }

    AvroRowReader(Scan scan, Container container) throws IOException {
        this.scan = scan;
        this.container = container;
        this.types = new AvroTypes(container.calendar());
        this.root = fields(container.schema(), scan.shape(), "");
        container.seekRange();
        this.start = container.position();
    }

    @Override
    public boolean next(Object[] values) throws IOException {
        while (taken == blockRecords) {
            if (!in.isAtEnd()) {
                throw corruptBlock("it has more bytes than its records");
            }
            Container.Block block = container.next();
            if (block == null) {
                return false;
            }
            in.start(block.content());
            blockOffset = block.offset();
            blockRecords = block.records();
            taken = 0;
        }
        taken++;
        try {
            in.countValue();
            root.read(values);
        } catch (IOException | RuntimeException e) {
            throw corruptBlock(e.getMessage() == null ? "it ends inside a record" : e.getMessage());
        }
        return true;
    }

    private FormatException corruptBlock(String problem) {
        return container.corrupt("the block at byte offset " + blockOffset + " cannot be decoded (" + problem + ")");
    }

    private FieldsReader fields(Schema record, Shape.Struct struct, String path) throws FormatException {
        List<Schema.Field> stored = record.getFields();
        FieldsReader[] steps = new FieldsReader[stored.size()];
        Arrays.setAll(steps, i -> values -> in.skip(stored.get(i).schema(), 0));
        int[] found = scan.match(struct, stored.stream().map(Schema.Field::name).toList(), path);
        for (int i = 0; i < found.length; i++) {
            if (found[i] != ColumnNames.MISSING) {
                int index = i;
                Shape shape = struct.fields().get(i).shape();
                String name = ColumnNames.child(path, stored.get(found[i]).name());
                ValueReader reader = reader(stored.get(found[i]).schema(), shape.content(), name);
                steps[found[i]] = values -> values[index] = store(shape, name, reader.read());
            }
        }
        return values -> {
            for (FieldsReader step : steps) {
                step.read(values);
            }
        };
    }

    private ValueReader reader(Schema type, Shape content, String name) throws FormatException {
        Optional<AvroTypes.Meaning> meaning = types.meaning(type);
        if (type.getType() == Schema.Type.NULL) {
            return () -> null;
        } else if (type.getType() == Schema.Type.UNION) {
            return union(type, content, name);
        } else if (meaning.isPresent() && content instanceof Shape.Scalar scalar) {
            UnaryOperator<Object> conversion = conversion(meaning.get(), scalar, name);
            return () -> conversion.apply(in.physical(type));
        } else if (type.getType() == Schema.Type.ARRAY && content instanceof Shape.ListOf list) {
            ValueReader element = reader(type.getElementType(), list.element().content(), name);
            return () -> {
                List<Object> elements = new ArrayList<>();
                in.forEach(() -> elements.add(store(list.element(), name, element.read())));
                return Collections.unmodifiableList(elements);
            };
        } else if (type.getType() == Schema.Type.MAP
                && content instanceof Shape.MapOf map
                && map.key() instanceof Shape.Scalar key) {
            UnaryOperator<Object> keys =
                    conversion(types.meaning(Schema.create(Schema.Type.STRING)).orElseThrow(), key, name);
            ValueReader value = reader(type.getValueType(), map.value().content(), name);
            return () -> {
                Map<Object, Object> entries = new LinkedHashMap<>();
                in.forEach(() -> put(entries, name, keys.apply(in.bytes()), store(map.value(), name, value.read())));
                return Collections.unmodifiableMap(entries);
            };
        } else if (type.getType() == Schema.Type.RECORD && content instanceof Shape.Struct struct) {
            FieldsReader fields = fields(type, struct, name);
            return () -> {
                Object[] values = missingValues(struct);
                in.countValue();
                fields.read(values);
                return construct(struct, values);
            };
        }
        throw scan.mismatch(
                name,
                meaning.map(each -> each.shape().typeName())
                        .orElse(type.getType().getName()),
                content);
    }

    private UnaryOperator<Object> conversion(AvroTypes.Meaning meaning, Shape.Scalar wanted, String name)
            throws FormatException {
        UnaryOperator<Object> conversion = Conversions.between(
                        meaning.shape().kind(), wanted, scan.options().zone())
                .orElseThrow(() -> scan.mismatch(name, meaning.shape().typeName(), wanted));
        return physical -> {
            Object value = physical;
            try {
                value = meaning.decoder().apply(physical);
                return conversion.apply(value);
            } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
                return reject(name, value, e);
            }
        };
    }

    /** Reads a union. Each branch must convert to the shape, unless that is a record with a member for each branch. */
    private ValueReader union(Schema type, Shape content, String name) throws FormatException {
        List<Schema> branches = AvroTypes.branches(type);
        boolean hasMembers = branches.size() > 1
                && content instanceof Shape.Struct struct
                && struct.fields().stream()
                        .map(Shape.Field::column)
                        .toList()
                        .equals(IntStream.range(0, branches.size())
                                .mapToObj(AvroTypes::member)
                                .toList())
                && struct.fields().stream().allMatch(field -> field.shape().isOptional());
        ValueReader[] readers = new ValueReader[type.getTypes().size()];
        for (int i = 0; i < readers.length; i++) {
            Schema branch = type.getTypes().get(i);
            readers[i] = hasMembers && branch.getType() != Schema.Type.NULL
                    ? member(branch, (Shape.Struct) content, branches.indexOf(branch), name)
                    : reader(branch, content, name);
        }
        return () -> readers[in.index(readers.length)].read();
    }

    private ValueReader member(Schema branch, Shape.Struct members, int index, String name) throws FormatException {
        ValueReader reader = reader(branch, members.fields().get(index).shape().content(), name);
        return () -> {
            Object[] values = missingValues(members);
            values[index] = Optional.ofNullable(reader.read());
            return construct(members, values);
        };
    }

    /** Returns the offset of the block plus the index of the record, which distinguishes the records of a block. */
    @Override
    public long offset() {
        return blockOffset + taken - 1;
    }

    @Override
    public String position() {
        return "record " + taken + " of the block at byte offset " + blockOffset;
    }

    @Override
    public long bytesRead() {
        return container.position() - start;
    }
}
