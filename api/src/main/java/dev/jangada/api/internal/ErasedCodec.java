package dev.jangada.api.internal;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.ColumnLayout;
import dev.jangada.api.internal.codec.ColumnReader;
import dev.jangada.api.internal.codec.ColumnWriter;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.FieldReader;
import dev.jangada.api.internal.codec.HashedBytes;
import dev.jangada.api.internal.codec.ListCodec;
import dev.jangada.api.internal.codec.OptionalCodec;
import dev.jangada.api.internal.codec.RecordCodec;
import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a value together with its class. The first byte says what follows: a primitive, a container of further such
 * values, or the name of a record or enum class and its encoding. Values of one class keep their order. Thread-safe.
 */
final class ErasedCodec implements FieldCodec {
    /** The containers are numbered from 1, so that an encoding rarely contains a 0, which would need an escape. */
    private static final int OPTIONAL = 1;

    private static final int LIST = 2;
    private static final int SET = 3;
    private static final int MAP = 4;
    private static final int ENTRY = 5;
    private static final int NAMED = 6;
    private static final int FIRST_PRIMITIVE = 7;
    private static final Schema.Primitive[] PRIMITIVES = Schema.Primitive.values();

    private final List<ClassLoader> loaders;
    private final boolean isKey;

    /** Whether the job sees a key again after it was encoded. */
    private final boolean isShown;

    private final String origin;

    /** Whether the job sorts the values. It is set while the job is defined. */
    volatile boolean isSorted;

    /** The codecs by their first byte. Those of primitives are created on first use, and are immutable. */
    private final @Nullable FieldCodec[] codecs = new FieldCodec[FIRST_PRIMITIVE + PRIMITIVES.length];

    /** These maps have an entry for each class of the job that has occurred. */
    private final Map<Class<?>, Tagged> byClass = new ConcurrentHashMap<>();

    private final Map<HashedBytes, FieldCodec> byName = new ConcurrentHashMap<>();

    /**
     * The bytes before the values of a class, their codec, and their type if they must be checked for trailing zeros.
     */
    private record Tagged(
            Utf8 tag, FieldCodec codec, @Nullable Type<Object> checked) {}

    private record Entry(Object key, Object value) {}

    ErasedCodec(List<ClassLoader> loaders, boolean isKey, boolean isShown, String origin) {
        this.isShown = isShown;
        this.loaders = loaders;
        this.isKey = isKey;
        this.origin = origin;
        codecs[OPTIONAL] = new OptionalCodec(this);
        codecs[LIST] = new ListCodec("a collection from " + origin, this);
        codecs[SET] = codecs[LIST];
        codecs[MAP] = codecs[LIST];
    }

    @Override
    public String typeName() {
        return "?";
    }

    @Override
    public void encode(Object value, ByteSink out) {
        Tagged tagged = byClass.get(value.getClass());
        if (tagged == null) {
            tagged = tagged(value);
            byClass.put(value.getClass(), tagged);
        }
        if (tagged.checked() != null) {
            Encoding.requireKeyForm(
                    tagged.checked(),
                    value,
                    "the key from " + origin + " has no declared class: make it a record that is not generic");
        }
        Utf8 tag = tagged.tag();
        out.write(tag.bytes(), tag.offset(), tag.length());
        Object content = switch (tag.byteAt(0)) {
            case SET -> sorted((Set<?>) value);
            case MAP -> sorted(((Map<?, ?>) value).entrySet());
            case ENTRY -> new Entry(((Map.Entry<?, ?>) value).getKey(), ((Map.Entry<?, ?>) value).getValue());
            default -> value;
        };
        tagged.codec().encode(content, out);
    }

    /** Sorts elements by their encodings, so that equal sets have equal encodings. */
    private Collection<Object> sorted(Set<?> elements) {
        Map<Utf8, Object> sorted = new TreeMap<>();
        for (Object element : elements) {
            ByteSink bytes = new ByteSink(32);
            codec(LIST).encode(Collections.singletonList(element), bytes);
            sorted.put(Utf8.wrap(bytes.bytes(), 0, bytes.length()), element);
        }
        return sorted.values();
    }

    private Tagged tagged(Object value) {
        Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        int first = type.isRecord() ? NAMED : firstByte(value);
        ByteSink tag = new ByteSink(32);
        tag.write((byte) first);
        if (first != NAMED) {
            return new Tagged(
                    Utf8.wrap(tag.bytes(), 0, 1),
                    codec(first),
                    value instanceof BigDecimal ? checked(BigDecimal.class) : null);
        }
        FieldCodec codec = codecOf(type);
        if (isKey) {
            RecordComparisons.check(type, false);
        }
        if (isSorted) {
            RecordComparisons.check(type, true);
        }
        byName.put(new HashedBytes(Utf8.of(type.getName())), codec);
        tag.writeUtf8(type.getName() + ";");
        return new Tagged(Utf8.wrap(tag.bytes(), 0, tag.length()), codec, checked(type));
    }

    @SuppressWarnings("unchecked") // It only encodes values of that class.
    private @Nullable Type<Object> checked(Class<?> values) {
        Type<?> type = isShown && values.getTypeParameters().length == 0 ? Type.of(values) : Type.LONG;
        return type.asKey() == type || Encoding.lacksDecimals(type) ? null : (Type<Object>) type;
    }

    /** A sorted collection is not accepted, because its decoded copy would lack the comparator. */
    private static int firstByte(Object value) {
        for (int i = 0; i < PRIMITIVES.length; i++) {
            if (PRIMITIVES[i].valueClass().isInstance(value)) {
                return FIRST_PRIMITIVE + i;
            }
        }
        if (value instanceof Optional) {
            return OPTIONAL;
        } else if (value instanceof List) {
            return LIST;
        } else if (value instanceof Set && !(value instanceof SortedSet)) {
            return SET;
        } else if (value instanceof Map && !(value instanceof SortedMap)) {
            return MAP;
        }
        return value instanceof Map.Entry ? ENTRY : NAMED;
    }

    private FieldCodec codecOf(Class<?> type) {
        try {
            return type.isRecord() && (type.getTypeParameters().length > 0 || type == Entry.class)
                    ? RecordCodec.of(type, Collections.nCopies(type.getRecordComponents().length, this))
                    : EngineAccess.codecOf(type, isKey);
        } catch (JobDefinitionException e) {
            throw new JobDefinitionException(
                    origin + " creates records that are grouped or written, but " + e.getMessage(), e);
        }
    }

    private FieldCodec codec(int first) {
        if (first < OPTIONAL || first >= codecs.length) {
            throw new IllegalArgumentException("the bytes are not an encoded value with its class");
        }
        FieldCodec codec = codecs[first];
        if (codec == null) {
            codec = codecOf(first == ENTRY ? Entry.class : PRIMITIVES[first - FIRST_PRIMITIVE].valueClass());
            codecs[first] = codec;
        }
        return codec;
    }

    /** Returns the index after the tag that starts at {@code at}. */
    private static int tagEnd(byte[] bytes, int at, int end) {
        return 1 + (bytes[at] == NAMED ? ByteScan.find(bytes, at, end, (byte) ';') : at);
    }

    private FieldCodec codecAt(byte[] bytes, int at, int tagEnd) {
        if (bytes[at] != NAMED) {
            return codec(bytes[at]);
        }
        Utf8 name = Utf8.wrap(bytes, at + 1, tagEnd - at - 2);
        FieldCodec codec = byName.get(new HashedBytes(name));
        if (codec == null) {
            codec = codecOf(load(name.toString()));
            byName.put(new HashedBytes(name.copy()), codec);
        }
        return codec;
    }

    /** The class is not initialized here, and {@link #codecOf} accepts only a record or an enum. */
    private Class<?> load(String name) {
        JobDefinitionException missing = new JobDefinitionException(origin + " creates records of the class " + name
                + ", which it cannot load: declare it with returns(...)");
        for (ClassLoader loader : loaders) {
            try {
                return Class.forName(name, false, loader);
            } catch (ClassNotFoundException e) {
                missing.addSuppressed(e);
            }
        }
        throw missing;
    }

    @Override
    public int end(byte[] bytes, int at, int end) {
        int next = at < end ? tagEnd(bytes, at, end) : end + 1;
        return next > end ? -1 : codecAt(bytes, at, next).end(bytes, next, end);
    }

    /** Collections are decoded as modifiable ones, because they are the usual accumulators of an aggregate. */
    @Override
    public Object decode(FieldReader in) {
        int next = tagEnd(in.bytes(), in.position(), in.end());
        int at = in.advanceTo(next);
        Object value = codecAt(in.bytes(), at, next).decode(in);
        return switch (in.bytes()[at]) {
            case LIST -> new ArrayList<>((List<?>) value);
            case SET -> new LinkedHashSet<>((List<?>) value);
            case MAP -> mapOf((List<?>) value);
            case ENTRY -> Map.entry(((Entry) value).key(), ((Entry) value).value());
            default -> value;
        };
    }

    private static Map<Object, Object> mapOf(List<?> entries) {
        Map<Object, Object> map = new LinkedHashMap<>();
        entries.forEach(each -> map.put(((Map.Entry<?, ?>) each).getKey(), ((Map.Entry<?, ?>) each).getValue()));
        return map;
    }

    /** Returns 1, which is the number of columns of a missing value whose class is unknown. */
    @Override
    public int columns() {
        return 1;
    }

    @Override
    public void nameColumns(String name, ColumnLayout names) {
        names.add(name);
    }

    @Override
    public void writeColumns(byte[] bytes, int from, int to, ColumnWriter out) {
        int next = tagEnd(bytes, from, to);
        codecAt(bytes, from, next).writeColumns(bytes, next, to, out);
    }

    @Override
    public Object read(ColumnReader line) {
        throw new IllegalStateException("text does not say the class of a value");
    }
}
