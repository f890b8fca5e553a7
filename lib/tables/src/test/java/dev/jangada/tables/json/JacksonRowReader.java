package dev.jangada.tables.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.SerializedString;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.RowProblem;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads all values with Jackson. It is the independent implementation that {@link JsonRowReaderTest} compares with. */
final class JacksonRowReader extends RowReader {

    /** The number of member names whose match is remembered for each record class. */
    private static final int MAX_CACHED_NAMES = 1024;

    private final Scan scan;
    private final ReadFormat.Reader<Utf8> lines;
    private final Members root;
    private Utf8 line = Utf8.of("");
    private boolean isWellFormed;

    /** Reads the value at the parser's current token, which is not {@code null}. */
    private interface ValueReader {
        Object read(JsonParser parser) throws IOException;
    }

    /** Reads the value at the current token in the form of a shape. */
    private record Slot(Shape shape, String column, ValueReader reader) {}

    JacksonRowReader(Scan scan) throws IOException {
        this(scan, JsonFormat.rows(scan.range()));
    }

    JacksonRowReader(Scan scan, ReadFormat.Reader<Utf8> lines) throws FormatException {
        this.scan = scan;
        this.root = new Members(scan.shape(), "", scan.constants().keySet());
        this.lines = lines;
    }

    @Override
    public boolean next(Object[] values) throws IOException {
        do {
            if (!lines.next()) {
                return false;
            }
            line = lines.record();
        } while (JsonFormat.isBlank(line));
        Optional<String> error = JsonFormat.parse(line, parser -> root.read(parser, values));
        error.map(RowProblem::of).ifPresent(this::replaceProblem);
        isWellFormed = error.isEmpty();
        return true;
    }

    @Override
    public boolean isWellFormed() {
        return isWellFormed;
    }

    private Object read(Slot slot, JsonParser parser) throws IOException {
        boolean isMissing = parser.currentToken() == JsonToken.VALUE_NULL && !isJson(slot.shape());
        return store(
                slot.shape(), slot.column(), isMissing ? null : slot.reader().read(parser));
    }

    private static boolean isJson(Shape shape) {
        return shape instanceof Shape.Scalar scalar && scalar.kind() == Primitive.JSON;
    }

    private Slot slot(Shape shape, String column) throws FormatException {
        Shape content = shape.content();
        if (isJson(content)) {
            return new Slot(shape, column, JsonFormat::readValue);
        } else if (content instanceof Shape.Scalar scalar) {
            Function<Utf8, Object> text =
                    TextValues.parser(scalar, scan.options().zone());
            return new Slot(shape, column, parser -> scalar(parser, scalar, column, text));
        } else if (content instanceof Shape.ListOf list) {
            Slot element = slot(list.element(), column + "[]");
            return new Slot(shape, column, parser -> list(parser, column, element));
        } else if (content instanceof Shape.MapOf map) {
            if (!(map.key() instanceof Shape.Scalar key)) {
                throw scan.mismatch(column, "text", map.key());
            }
            Function<Utf8, Object> keys = TextValues.parser(key, scan.options().zone());
            Slot value = slot(map.value(), column);
            return new Slot(shape, column, parser -> map(parser, keys, value));
        }
        Shape.Struct struct = (Shape.Struct) content;
        Members members = new Members(struct, column, Set.of());
        return new Slot(shape, column, parser -> {
            if (parser.currentToken() != JsonToken.START_OBJECT) {
                return unexpected(parser, column, "is not an object");
            }
            Object[] values = new Object[struct.fields().size()];
            members.read(parser, values);
            return construct(struct, values);
        });
    }

    private Object unexpected(JsonParser parser, String column, String reason) throws IOException {
        String value = parser.getText() + (parser.currentToken().isStructStart() ? "..." : "");
        parser.skipChildren();
        return reject(column, value, new IllegalArgumentException(reason));
    }

    private Object scalar(JsonParser parser, Shape.Scalar shape, String column, Function<Utf8, Object> text)
            throws IOException {
        JsonToken token = parser.currentToken();
        if (token.isStructStart()) {
            return unexpected(parser, column, "is not a single value");
        } else if (token == JsonToken.VALUE_NUMBER_INT
                && shape.kind() == Primitive.LONG
                && parser.getTextLength() <= 18) {
            return parser.getLongValue();
        }
        String value = parser.getText();
        try {
            checkSurrogates(value);
            return shape.kind() == Primitive.STRING && shape.isText()
                    ? value
                    : text.apply(Utf8.wrap(value.getBytes(UTF_8)));
        } catch (IllegalArgumentException e) {
            return reject(column, value, e);
        }
    }

    private static void checkSurrogates(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i)) && !UTF_8.newEncoder().canEncode(text)) {
                throw new IllegalArgumentException("has an unpaired surrogate");
            } else if (Character.isSurrogate(text.charAt(i))) {
                return;
            }
        }
    }

    private Object list(JsonParser parser, String column, Slot element) throws IOException {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            return unexpected(parser, column, "is not an array");
        }
        List<Object> elements = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            elements.add(read(element, parser));
        }
        return Collections.unmodifiableList(elements);
    }

    private Object map(JsonParser parser, Function<Utf8, Object> keys, Slot value) throws IOException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            return unexpected(parser, value.column(), "is not an object");
        }
        Map<Object, Object> entries = new LinkedHashMap<>();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            Object key;
            try {
                checkSurrogates(name);
                key = keys.apply(Utf8.of(name));
            } catch (IllegalArgumentException e) {
                key = reject(value.column(), name, e);
            }
            parser.nextToken();
            put(entries, value.column(), key, read(value, parser));
        }
        return Collections.unmodifiableMap(entries);
    }

    /**
     * A member name and the index of its field. Most files list the members in the same order on each line, and Jackson
     * compares an expected name faster than it looks up any name.
     */
    private static final class Member {

        private final SerializedString name;
        private final int index;

        /** The member that followed this one most recently. */
        private @Nullable Member successor;

        Member(String name, int index) {
            this.name = new SerializedString(name);
            this.index = index;
        }
    }

    /** Reads the members of an object into the fields of a record. */
    private final class Members {

        private final String path;
        private final List<Shape.Field> fields;
        private final Set<Integer> inDirectories;
        private final Slot[] slots;

        /** Whether a member of the current object has set each field. */
        private final boolean[] isSet;

        private final Map<String, Member> known = new HashMap<>();
        private final Member start = new Member("", ColumnNames.MISSING);

        Members(Shape.Struct struct, String path, Set<Integer> inDirectories) throws FormatException {
            this.path = path;
            this.fields = struct.fields();
            this.inDirectories = inDirectories;
            this.slots = new Slot[fields.size()];
            this.isSet = new boolean[fields.size()];
            for (int i = 0; i < slots.length; i++) {
                scan.options().spellings().expect(path, fields.get(i), inDirectories.contains(i));
                slots[i] = slot(
                        fields.get(i).shape(),
                        ColumnNames.child(path, fields.get(i).column()));
            }
        }

        void read(JsonParser parser, Object[] values) throws IOException {
            Arrays.fill(isSet, false);
            Member member = start;
            while ((member = next(parser, member)) != null) {
                int index = member.index;
                parser.nextToken();
                if (index != ColumnNames.MISSING) {
                    if (isSet[index]) {
                        reject(
                                slots[index].column(),
                                member.name.getValue(),
                                new IllegalArgumentException("occurs twice"));
                    }
                    Object value = JacksonRowReader.this.read(slots[index], parser);
                    values[index] = isSet[index] ? INVALID : value;
                    isSet[index] = true;
                } else {
                    parser.skipChildren();
                }
            }
            for (int i = 0; i < slots.length; i++) {
                if (!isSet[i] && !inDirectories.contains(i)) {
                    values[i] = store(slots[i].shape(), slots[i].column(), null);
                }
            }
        }

        /** Advances to the next member, or returns null at the end of the object. */
        private @Nullable Member next(JsonParser parser, Member previous) throws IOException {
            Member expected = previous.successor;
            if (expected == null) {
                parser.nextToken();
            } else if (parser.nextFieldName(expected.name)) {
                return expected;
            }
            if (parser.currentToken() != JsonToken.FIELD_NAME) {
                return null;
            }
            String name = parser.currentName();
            Member member = known.get(name);
            if (member == null) {
                member = new Member(
                        name, scan.options().spellings().member(scan, path, fields, ColumnNames.of(fields), name));
                if (known.size() == MAX_CACHED_NAMES || !UTF_8.newEncoder().canEncode(name)) {
                    return member;
                }
                known.put(name, member);
            }
            previous.successor = member;
            return member;
        }
    }

    @Override
    public long offset() {
        return lines.offset();
    }

    @Override
    public long bytesRead() {
        return lines.bytesRead();
    }

    @Override
    public String text() {
        return line.toString(UTF_8);
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
