package dev.jangada.api.type;

import static java.util.Objects.requireNonNull;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.ClassInspector;
import dev.jangada.api.internal.codec.ColumnLayout;
import dev.jangada.api.internal.codec.ColumnReader;
import dev.jangada.api.internal.codec.ColumnWriter;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.FieldReader;
import dev.jangada.api.internal.codec.HashedBytes;
import dev.jangada.api.internal.model.Describer;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.internal.model.Structures;
import dev.jangada.api.internal.text.ByteScan;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a value together with its class. The first byte stands for a common class, or says that the name of a class
 * follows. Values of one class keep their order. Thread-safe.
 */
final class AnyCodec implements FieldCodec {
    /** The tags start at 1, so that an encoding rarely contains a 0, which would need an escape. */
    private static final int NAMED = 1;

    /**
     * The name of a class follows, and then the index of one of its constants. A key has this only if the fields do not
     * tell the constants apart.
     */
    private static final int CONSTANT = 2;

    private static final int FIRST_COMMON = 3;

    /** A collection is known by its interface, so that equal collections of different classes are equal keys. */
    private static final List<Class<?>> CONTAINERS =
            List.of(Optional.class, List.class, Set.class, Collection.class, Map.class, Map.Entry.class);

    private static final List<Class<?>> COMMON = Stream.concat(
                    CONTAINERS.stream(), Stream.of(Schema.Primitive.values()).map(Schema.Primitive::valueClass))
            .toList();

    private final Codecs codecs;
    private final Describer describer;
    private final boolean isKey;
    private final List<ClassLoader> loaders;
    private final ClassInspector inspector;

    /** The entries are created on first use, and are immutable. */
    private final @Nullable Known[] common = new Known[COMMON.size()];

    /** These maps have an entry for each class of the job that has occurred. */
    private final Map<Class<?>, Known> byClass = new ConcurrentHashMap<>();

    private final Map<HashedBytes, Known> byName = new ConcurrentHashMap<>();
    private final Map<String, Class<?>> loaded = new ConcurrentHashMap<>();

    /**
     * The bytes before the values of a class, their codec and their check, and the instances that keep their identity.
     */
    private record Known(
            Utf8 tag,
            FieldCodec codec,
            @Nullable Consumer<Object> check,
            List<Object> constants,
            boolean keepsIdentity,
            Map<Utf8, Object> constantsByFields) {}

    AnyCodec(Codecs codecs, Describer describer, boolean isKey, List<ClassLoader> loaders, ClassInspector inspector) {
        this.codecs = codecs;
        this.describer = describer;
        this.isKey = isKey;
        this.loaders = loaders;
        this.inspector = inspector;
    }

    @Override
    public String typeName() {
        return "?";
    }

    @Override
    public void encode(Object value, ByteSink out) {
        Known known = byClass.get(value.getClass());
        if (known == null) {
            known = know(classOf(value));
            byClass.put(value.getClass(), known);
        }
        if (known.check() != null) {
            known.check().accept(value);
        }
        Utf8 tag = known.tag();
        for (int i = 0; known.keepsIdentity() && i < known.constants().size(); i++) {
            if (known.constants().get(i) == value) {
                out.write((byte) CONSTANT);
                out.write(tag.bytes(), tag.offset() + 1, tag.length() - 1);
                out.write((byte) (i >> Byte.SIZE));
                out.write((byte) i);
                return;
            }
        }
        out.write(tag.bytes(), tag.offset(), tag.length());
        try {
            known.codec().encode(value, out);
        } catch (StackOverflowError e) {
            throw new JobDefinitionException(
                    "a value refers to itself, or is nested too deeply to be stored: replace a reference by an id");
        }
    }

    private Class<?> classOf(Object value) {
        Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        boolean isOwn = type.isRecord()
                || describer.conversions().stream().anyMatch(each -> each.type().isInstance(value))
                || (value instanceof Map.Entry && type.getClassLoader() != null);
        return isOwn
                ? type
                : CONTAINERS.stream()
                        .filter(each -> each.isInstance(value))
                        .findFirst()
                        .orElse(type);
    }

    private Known know(Class<?> type) {
        Description description;
        try {
            description = describer.exact(type);
        } catch (JobDefinitionException e) {
            throw inspector.explain(e);
        }
        ByteSink tag = new ByteSink(32);
        int index = COMMON.indexOf(type);
        tag.write((byte) (index < 0 ? NAMED : FIRST_COMMON + index));
        if (index < 0) {
            loaded.put(description.type().getName(), description.type());
            tag.writeUtf8(description.type().getName() + "/"); // The name of an array has a semicolon.
        }
        FieldCodec codec = codecs.of(description, false);
        List<Object> constants = description instanceof Description.Structure ? Structures.constants(type) : List.of();
        // A constant that contains another of its class cannot be encoded before the class is known.
        boolean isFlat = !description.contains(Description.Any.class::isInstance);
        Map<Utf8, Object> byFields = new HashMap<>();
        for (Object constant : isKey && isFlat ? constants : List.of()) {
            ByteSink fields = new ByteSink(32);
            codec.encode(constant, fields);
            byFields.put(Utf8.wrap(fields.bytes(), 0, fields.length()), constant);
        }
        boolean keepsIdentity = !isKey || (byFields.size() < constants.size() && !Structures.hasOwnEquals(type));
        return new Known(
                Utf8.wrap(tag.bytes(), 0, tag.length()),
                codec,
                inspector.inspect(description),
                constants,
                keepsIdentity,
                keepsIdentity ? Map.of() : byFields);
    }

    /** Returns the index after the tag that starts at {@code at}, or an index beyond {@code end}. */
    private static int tagEnd(byte[] bytes, int at, int end) {
        return 1 + (at < end && bytes[at] < FIRST_COMMON ? ByteScan.find(bytes, at, end, (byte) '/') : at);
    }

    private Known knownAt(byte[] bytes, int at, int tagEnd) {
        int index = bytes[at] - FIRST_COMMON;
        if (bytes[at] < NAMED || index >= common.length) {
            throw new IllegalArgumentException("the bytes are not an encoded value with its class");
        }
        Utf8 name = index < 0 ? Utf8.wrap(bytes, at + 1, tagEnd - at - 2) : null;
        Known known = name == null ? common[index] : byName.get(new HashedBytes(name));
        if (known == null && name == null) {
            known = know(COMMON.get(index));
            common[index] = known;
        } else if (known == null && name != null) {
            known = know(load(name.toString()));
            byName.put(new HashedBytes(name.copy()), known);
        }
        return requireNonNull(known);
    }

    /** Loads a class of the job, without initializing it. */
    Class<?> load(String name) {
        return loaded.computeIfAbsent(name, this::find);
    }

    private Class<?> find(String name) {
        List<@Nullable ClassLoader> all = new ArrayList<>(loaders);
        all.add(Thread.currentThread().getContextClassLoader());
        JobDefinitionException missing =
                new JobDefinitionException("the class " + name + " cannot be loaded: declare it with returns(...)");
        for (ClassLoader loader : all) {
            try {
                return Class.forName(name, false, loader);
            } catch (ClassNotFoundException e) {
                missing.addSuppressed(e);
            }
        }
        throw inspector.explain(missing);
    }

    @Override
    public int end(byte[] bytes, int at, int end) {
        int next = tagEnd(bytes, at, end);
        if (next > end) {
            return -1;
        }
        return bytes[at] == CONSTANT
                ? next + Short.BYTES
                : knownAt(bytes, at, next).codec().end(bytes, next, end);
    }

    @Override
    public Object decode(FieldReader in) {
        int next = tagEnd(in.bytes(), in.position(), in.end());
        int at = in.advanceTo(next);
        Known known = knownAt(in.bytes(), at, next);
        if (in.bytes()[at] == CONSTANT) {
            return constant(known, in.bytes(), in.advanceTo(next + Short.BYTES));
        }
        Object value = known.codec().decode(in);
        return known.constantsByFields().isEmpty()
                ? value
                : known.constantsByFields().getOrDefault(Utf8.wrap(in.bytes(), next, in.position() - next), value);
    }

    private static Object constant(Known known, byte[] bytes, int at) {
        return known.constants().get((bytes[at] & 0xff) << Byte.SIZE | (bytes[at + 1] & 0xff));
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
        Known known = knownAt(bytes, from, next);
        if (bytes[from] == CONSTANT) {
            ByteSink fields = new ByteSink(32);
            known.codec().encode(constant(known, bytes, next), fields);
            known.codec().writeColumns(fields.bytes(), 0, fields.length(), out);
        } else {
            known.codec().writeColumns(bytes, next, to, out);
        }
    }

    @Override
    public Object read(ColumnReader line) {
        throw new JobDefinitionException("a column does not say the class of its value: declare a concrete class");
    }
}
