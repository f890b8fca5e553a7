package dev.jangada.tables.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.model.TypeNames;
import dev.jangada.tables.model.ValueCache;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a range as JSON objects. Members that the record does not have are skipped. Owned by one thread.
 *
 * <p>A {@link JsonScanner} finds the members of a row, and their values are converted in place. Jackson checks a row
 * that the scanner does not accept, so it reports all syntax errors.
 */
final class JsonRowReader extends RowReader {

    /** The number of member names whose match is remembered for each record class. */
    private static final int MAX_CACHED_NAMES = 1024;

    private final Scan scan;
    private final ReadFormat.Reader<Utf8> lines;
    private final Members root;
    private final JsonScanner scanner = new JsonScanner();
    private final BitSet lateFields = new BitSet();
    private final BitSet earlyFields = new BitSet();
    private Utf8 line = Utf8.of("");
    private boolean isWellFormed;
    private boolean hasRest;

    /** The number of rows that Jackson has checked. */
    long unusualRows;

    /** Converts the valid JSON in a range of the line's array. */
    private interface ValueReader {
        Object read(int start, int end) throws IOException;
    }

    JsonRowReader(Scan scan) throws IOException {
        this.scan = scan;
        this.root = new Members(scan.shape(), "", scan.constants().keySet(), ValueCache.MAX_SIZE_FOR_RECORD);
        this.lines = JsonFormat.rows(scan.range());
        root.all.stream().forEach(field -> (scan.isLate(field) ? lateFields : earlyFields).set(field));
    }

    @Override
    public boolean next(Object[] values) throws IOException {
        while (lines.next()) {
            if (!JsonFormat.isBlank(lines.record())) {
                read(lines.record(), values);
                return true;
            }
        }
        return false;
    }

    void read(Utf8 text, Object[] values) throws IOException {
        line = text;
        hasRest = false;
        isWellFormed =
                scanner.reset(line) && scanner.space(root.locate(line.offset())) == line.offset() + line.length();
        if (!isWellFormed) {
            unusualRows++;
            Optional<String> error = JsonFormat.parse(line, JsonParser::skipChildren);
            if (error.isPresent()) {
                reject(error.get());
                return;
            }
            scanner.trust();
            root.locate(line.offset());
            isWellFormed = true;
        }
        root.convert(earlyFields, values);
        if (!lateFields.isEmpty() && takeProblem() != null) {
            root.convert(root.all, values); // A late field may have the first problem.
        }
    }

    @Override
    public void readLateFields(Object[] values) throws IOException {
        if (!lateFields.isEmpty()) {
            root.convert(lateFields, values);
        }
    }

    @Override
    public boolean isWellFormed() {
        return isWellFormed;
    }

    @Override
    public boolean hasRest() {
        return hasRest;
    }

    /** Returns a reader of values in the form of a shape. */
    private ValueReader reader(Shape shape, String column, int cacheSize) throws FormatException {
        ValueReader present = presentReader(shape.content(), column, cacheSize);
        // Python writes NaN for a missing text of pandas.
        int missing = shape.content() instanceof Shape.Scalar scalar
                        && DetectedValues.isGuess(scalar)
                        && !Conversions.isNumber(scalar.kind())
                ? 'N'
                : 'n';
        return isJson(shape)
                ? present
                : (start, end) -> {
                    int first = scanner.peek(start);
                    return store(shape, column, first == 'n' || first == missing ? null : present.read(start, end));
                };
    }

    private static boolean isJson(Shape shape) {
        return shape instanceof Shape.Scalar scalar && scalar.kind() == Primitive.JSON;
    }

    private ValueReader presentReader(Shape shape, String column, int cacheSize) throws FormatException {
        if (isJson(shape)) {
            return (start, end) -> json(start, end, column);
        } else if (shape instanceof Shape.Scalar scalar) {
            ValueCache cache = cache(scalar, cacheSize);
            if (!DetectedValues.isGuess(scalar)) {
                return (start, end) -> scalar(start, end, column, cache);
            }
            boolean isQuoted = scalar.kind() != Primitive.BOOLEAN && !Conversions.isNumber(scalar.kind());
            String problem = "was detected as " + TypeNames.of(scalar) + ", but has another value";
            return (start, end) -> (scanner.peek(start) == '"') == isQuoted
                            || (scalar.kind() == Primitive.DOUBLE && DetectedValues.isNotFinite(text(start, end)))
                    ? scalar(start, end, column, cache)
                    : unexpected(start, end, column, problem);
        } else if (shape instanceof Shape.ListOf list) {
            ValueReader element = reader(list.element(), column + "[]", cacheSize);
            return (start, end) -> scanner.peek(start) == '['
                    ? list(start, element)
                    : unexpected(start, end, column, "is not an array");
        } else if (shape instanceof Shape.MapOf map) {
            if (!(map.key() instanceof Shape.Scalar key)) {
                throw scan.mismatch(column, "text", map.key());
            }
            ValueCache keys = cache(key, cacheSize / 2);
            ValueReader value = reader(map.value(), column, cacheSize / 2);
            return (start, end) -> scanner.peek(start) == '{'
                    ? map(start, column, keys, value)
                    : unexpected(start, end, column, "is not an object");
        }
        Shape.Struct struct = (Shape.Struct) shape;
        Members members = new Members(struct, column, Set.of(), cacheSize);
        return (start, end) -> {
            if (scanner.peek(start) != '{') {
                return unexpected(start, end, column, "is not an object");
            }
            Object[] values = new Object[struct.fields().size()];
            members.locate(start);
            members.convert(members.all, values);
            return construct(struct, values);
        };
    }

    private ValueCache cache(Shape.Scalar shape, int size) {
        Function<Utf8, Object> parser = TextValues.parser(shape, scan.options().zone());
        boolean isGuess = DetectedValues.isGuess(shape);
        return new ValueCache(shape.kind(), size, (bytes, start, end) -> {
            Object number = isGuess ? null : TextValues.plainNumber(shape.kind(), bytes, start, end - start);
            if (number != null) {
                return number;
            }
            boolean hasEscape = ByteScan.find(bytes, start, end, (byte) '\\') < end;
            return parser.apply(
                    hasEscape ? encode(JsonScanner.unescape(bytes, start, end)) : Utf8.wrap(bytes, start, end - start));
        });
    }

    private static Utf8 encode(String text) {
        try {
            return Utf8.of(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("has an unpaired surrogate", e);
        }
    }

    /** Returns a name or a single value without its quotes, or the start of another value. */
    private String text(int start, int end) {
        byte first = scanner.peek(start);
        int quote = first == '"' ? 1 : 0;
        return first == '{' || first == '['
                ? (char) first + "..."
                : JsonScanner.unescape(line.bytes(), start + quote, end - quote);
    }

    private Object unexpected(int start, int end, String column, String reason) {
        return reject(column, text(start, end), new IllegalArgumentException(reason));
    }

    private Object scalar(int start, int end, String column, ValueCache cache) {
        byte first = scanner.peek(start);
        int quote = first == '"' ? 1 : 0;
        try {
            return first == '{' || first == '['
                    ? unexpected(start, end, column, "is not a single value")
                    : cache.get(line.bytes(), start + quote, end - quote);
        } catch (IllegalArgumentException e) {
            return reject(column, text(start, end), e);
        }
    }

    private Object json(int start, int end, String column) throws IOException {
        try (JsonParser parser = JsonFormat.FACTORY.createParser(line.bytes(), start, end - start)) {
            parser.nextToken();
            return JsonFormat.readValue(parser);
        } catch (StreamConstraintsException e) {
            return unexpected(start, end, column, "has a string that is too long");
        }
    }

    private Object list(int start, ValueReader element) throws IOException {
        List<Object> elements = new ArrayList<>();
        for (int at = scanner.space(start + 1); scanner.peek(at) != ']'; at = scanner.space(at)) {
            int first = elements.isEmpty() ? at : scanner.symbol(at, ',');
            at = scanner.value(first, 0);
            elements.add(element.read(first, at));
        }
        return Collections.unmodifiableList(elements);
    }

    private Object map(int start, String column, ValueCache keys, ValueReader value) throws IOException {
        Map<Object, Object> entries = new LinkedHashMap<>();
        for (int at = scanner.space(start + 1); scanner.peek(at) != '}'; at = scanner.space(at)) {
            int name = entries.isEmpty() ? at : scanner.symbol(at, ',');
            int nameEnd = scanner.name(name);
            int first = scanner.symbol(nameEnd, ':');
            at = scanner.value(first, 0);
            put(entries, column, scalar(name, nameEnd, column, keys), value.read(first, at));
        }
        return Collections.unmodifiableMap(entries);
    }

    /**
     * A member name and the index of its field. Most files list the members in the same order, so one predicts the
     * next.
     */
    private static final class Member {

        private final String name;
        private final int index;

        /** The member that followed this one most recently, and the text between their values. */
        private Member successor = this;

        private byte @Nullable [] gap;

        /** For a member that sets no field: the field that it spells in another way, if there is one. */
        private int twin = ColumnNames.MISSING;

        Member(String name, int index) {
            this.name = name;
            this.index = index;
        }
    }

    /** Reads the members of an object into the fields of a record. */
    private final class Members {

        private final String path;
        private final List<Shape.Field> fields;
        private final ColumnNames columns;
        private final Set<Integer> inDirectories;
        private final ValueReader[] readers;
        private final BitSet all = new BitSet();
        private final Map<String, Member> known = new HashMap<>();
        private final Member beforeFirst = new Member("", ColumnNames.MISSING);

        /** The number of members of the current object that set each field. */
        private final int[] occurrences;

        /**
         * The first two such members for each field, in their order, and the ranges of their values. A second has no
         * range.
         */
        private final Member[] found;

        /** The members of the current object that have a twin. */
        private final List<Member> twins = new ArrayList<>();

        private final int[] ranges;
        private int count;

        /** The start and the end of each member that sets no field, if a field collects those. */
        private final @Nullable List<int[]> rest;

        Members(Shape.Struct struct, String path, Set<Integer> inDirectories, int cacheSize) throws FormatException {
            this.path = path;
            this.fields = struct.fields();
            this.columns = ColumnNames.of(fields);
            this.inDirectories = inDirectories;
            this.readers = new ValueReader[fields.size()];
            this.occurrences = new int[fields.size()];
            this.found = new Member[2 * fields.size()];
            this.ranges = new int[2 * found.length];
            all.set(0, fields.size());
            boolean collects =
                    !fields.isEmpty() && fields.get(fields.size() - 1).column().equals(DetectedValues.REST);
            this.rest = collects ? new ArrayList<>() : null;
            for (int i = 0; i < readers.length; i++) {
                scan.options().spellings().expect(path, fields.get(i), inDirectories.contains(i));
                readers[i] = reader(fields.get(i).shape(), column(i), cacheSize / readers.length);
            }
        }

        private String column(int field) {
            return ColumnNames.child(path, fields.get(field).column());
        }

        /** Finds the values of an object. It takes and returns an index as the scanner does. */
        int locate(int start) throws FormatException {
            Arrays.fill(occurrences, 0);
            count = 0;
            twins.clear();
            if (rest != null) {
                rest.clear();
            }
            Member member = beforeFirst;
            for (int at = start; at < scanner.unusual(); ) {
                int before = at;
                int value = member.gap == null ? scanner.unusual() : scanner.skip(at, member.gap);
                if (value < scanner.unusual()) {
                    member = member.successor;
                } else {
                    int next = member == beforeFirst ? scanner.symbol(at, '{') : scanner.space(at);
                    if (scanner.peek(next) == '}') {
                        return next + 1;
                    }
                    int name = member == beforeFirst ? next : scanner.symbol(next, ',');
                    int nameEnd = scanner.name(name);
                    value = scanner.symbol(nameEnd, ':');
                    if (value >= scanner.unusual()) {
                        break;
                    }
                    member = follow(member, text(name, nameEnd), Utf8.wrap(line.bytes(), at, value - at));
                }
                value = scanner.space(value);
                at = scanner.value(value, 0);
                if (member.index != ColumnNames.MISSING && ++occurrences[member.index] <= 2) {
                    ranges[2 * count] = occurrences[member.index] == 1 ? value : at;
                    ranges[2 * count + 1] = at;
                    found[count++] = member;
                } else if (member.index == ColumnNames.MISSING && rest != null) {
                    rest.add(new int[] {before, at});
                } else if (member.twin != ColumnNames.MISSING && twins.size() < fields.size()) {
                    twins.add(member);
                }
            }
            return scanner.unusual();
        }

        private Member follow(Member previous, String name, Utf8 gap) throws FormatException {
            Member member = known.get(name);
            if (member == null) {
                member = new Member(name, scan.options().spellings().member(scan, path, fields, columns, name));
                member.twin = member.index == ColumnNames.MISSING ? twinOf(name) : ColumnNames.MISSING;
                if (known.size() == fields.size() + MAX_CACHED_NAMES) {
                    return member;
                }
                known.put(name, member);
            }
            previous.successor = member;
            previous.gap = JsonScanner.padded(gap);
            return member;
        }

        /** A name such as {@code _id} is another member wherever it is. */
        private int twinOf(String name) {
            for (int index : columns.matches(name)) {
                if (!fields.get(index).isExact() && !name.startsWith("_")) {
                    return index;
                }
            }
            return ColumnNames.MISSING;
        }

        /** Converts some fields of the object that was located last. */
        void convert(BitSet wanted, Object[] values) throws IOException {
            for (int n = 0; n < count; n++) {
                int field = found[n].index;
                if (wanted.get(field)) {
                    values[field] = ranges[2 * n] < ranges[2 * n + 1]
                            ? readers[field].read(ranges[2 * n], ranges[2 * n + 1])
                            : reject(column(field), found[n].name, new IllegalArgumentException("occurs twice"));
                }
            }
            for (int i = 0; i < readers.length; i++) {
                if (occurrences[i] == 0 && wanted.get(i) && !inDirectories.contains(i)) {
                    Shape shape = fields.get(i).shape();
                    values[i] = shape.isOptional() ? Optional.empty() : store(shape, column(i), null);
                }
            }
            for (int i = 0; i < twins.size(); i++) {
                Member other = twins.get(i);
                if (occurrences[other.twin] == 0 && wanted.get(other.twin)) {
                    throw scan.failure("has rows that spell the member " + PrintableText.quoted(column(other.twin))
                            + " as " + PrintableText.quoted(other.name) + ": name the member to read with @Column");
                }
            }
            if (rest != null && !rest.isEmpty()) {
                hasRest = true;
                values[readers.length - 1] = Optional.of(object(rest));
            }
        }

        /** Joins members, each of which starts with the brace or the comma before it. */
        private JsonValue object(List<int[]> members) throws IOException {
            String text = members.stream()
                    .map(range -> new String(line.bytes(), range[0], range[1] - range[0], UTF_8)
                            .strip()
                            .substring(1))
                    .collect(Collectors.joining(",", "{", "}"));
            try (JsonParser parser = JsonFormat.FACTORY.createParser(text)) {
                parser.nextToken();
                return JsonFormat.readValue(parser);
            }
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
