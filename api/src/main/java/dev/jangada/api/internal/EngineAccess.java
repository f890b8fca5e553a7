package dev.jangada.api.internal;

import dev.jangada.api.Arguments;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.TextSearch;
import dev.jangada.api.internal.codec.ClassInspector;
import dev.jangada.api.internal.codec.ColumnLayout;
import dev.jangada.api.internal.codec.ColumnWriter;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.KeyInspector;
import dev.jangada.api.internal.codec.RecordCodec;
import dev.jangada.api.internal.model.Describer;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.internal.text.ByteSearch;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Gives the planner, the engine and the built-in formats access to package-private methods of API classes. Those
 * methods are not public, so that they do not appear in the Javadoc or in a user's code completion.
 *
 * <p>The method handles are constants, so the JIT compiler inlines them like direct calls. Thread-safe.
 */
public final class EngineAccess {
    private static final MethodHandle EXPIRE = find(Utf8.class, "expire");
    private static final MethodHandle TAKE_MISUSE = find(Utf8.class, "takeMisuse");
    private static final MethodHandle KNOWN = find(Arguments.class, "known");
    private static final MethodHandle SEARCH = find(TextSearch.class, "search");
    private static final MethodHandle COLUMNS = find(RecordType.class, "columns");

    private static final Class<?> TYPES = load("dev.jangada.api.type.Types");
    private static final MethodHandle DESCRIBER = find(TYPES, "describer");
    private static final MethodHandle DESCRIPTION = find(TYPES, "description", Type.class);
    private static final MethodHandle CODEC_OF_TYPE = find(TYPES, "codecOf", Type.class);
    private static final MethodHandle SCHEMA_CODEC =
            find(TYPES, "schemaCodec", Schema.class, boolean.class, boolean.class);
    private static final MethodHandle CODEC =
            find(TYPES, "codec", Describer.class, Description.class, boolean.class, List.class, ClassInspector.class);

    static {
        KeyInspector.install(RecordComparisons::checkSubclass);
    }

    private EngineAccess() {}

    private static Class<?> load(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new LinkageError(name + " is missing", e);
        }
    }

    private static MethodHandle find(Class<?> owner, String name, Class<?>... parameters) {
        try {
            Method method = owner.getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return MethodHandles.lookup().unreflect(method);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(owner.getName() + " has no method " + name, e);
        }
    }

    /** Expires a view and all its slices. A reader calls this before it reuses the view's buffer. */
    public static void expire(Utf8 view) {
        try {
            EXPIRE.invokeExact(view);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /**
     * Returns and clears the exception from this thread's last use of an expired view, or returns null. Call this
     * after user code has run, because that code may have caught the exception.
     */
    public static @Nullable IllegalStateException takeMisuse() {
        try {
            return (IllegalStateException) TAKE_MISUSE.invokeExact();
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Returns the sorted names of the arguments that the job has read, whether or not they were given. */
    @SuppressWarnings("unchecked") // The method returns a set of strings.
    public static Set<String> knownArguments(Arguments arguments) {
        try {
            return (Set<String>) KNOWN.invokeExact(arguments);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Returns the sorted names of the arguments that were given but never read. */
    public static Set<String> unknownArguments(Arguments arguments) {
        Set<String> unknown = new TreeSet<>(arguments.asMap().keySet());
        unknown.removeAll(knownArguments(arguments));
        return unknown;
    }

    /** Returns the search behind a filter, so that a reader can apply it to a whole buffer. */
    public static ByteSearch searchOf(TextSearch filter) {
        try {
            return (ByteSearch) SEARCH.invokeExact(filter);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Returns the codec of a built-in type whose values may have several columns of text, or null. */
    public static @Nullable FieldCodec codecOf(Type<?> type) {
        try {
            return type instanceof ErasedType erased ? erased.codec() : (FieldCodec) CODEC_OF_TYPE.invokeExact(type);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /**
     * Renders an encoded value like {@link Type#render} and counts its columns, so that the caller can detect tabs in
     * the data.
     *
     * @return the number of columns, or 0 if the text is ambiguous: an Optional or List that holds only an empty text
     *     looks as if it were empty
     */
    public static int renderColumns(FieldCodec codec, byte[] bytes, int offset, int length, ByteSink out) {
        ColumnWriter line = new ColumnWriter(out);
        codec.writeColumns(bytes, offset, offset + length, line);
        return line.columns();
    }

    /**
     * Returns a function like {@link RecordType#construct} that does not check its values, and does not keep the array.
     * All tasks share its compiled code. The result is empty unless the structure is a record without type parameters
     * and conversions.
     */
    public static Optional<Function<Object[], Object>> compiledConstructor(Description.Structure structure) {
        Class<?> record = structure.type();
        return record.isRecord()
                        && record.getTypeParameters().length == 0
                        && !structure.contains(Description.Converted.class::isInstance)
                ? Optional.of(((RecordCodec) Objects.requireNonNull(codecOf(Type.of(record))))::constructUnchecked)
                : Optional.empty();
    }

    /** Returns a function that gives the components of a record, through generated code once it is used often. */
    public static Function<Object, @Nullable Object[]> components(RecordType<?> type) {
        return ((RecordCodec) Objects.requireNonNull(codecOf(type)))::components;
    }

    /** Returns the describer with the conversions of the job that this thread is defining. */
    public static Describer describer() {
        try {
            return (Describer) DESCRIBER.invokeExact();
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Returns the description of a type that {@link Type#of} has returned. Any other type has none. */
    public static Optional<Description> describe(Type<?> type) {
        try {
            return Optional.ofNullable((Description) DESCRIPTION.invokeExact(NullableKeyType.plain(type)));
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Returns the description of a record type. */
    public static Description.Structure describe(RecordType<?> type) {
        return (Description.Structure) describe((Type<?>) type).orElseThrow();
    }

    /**
     * Checks that records of a type have a text form.
     *
     * @param endsLine whether the record is the last on its line
     * @throws JobDefinitionException if they have none; the message names the component
     */
    public static void checkText(RecordType<?> type, boolean endsLine) {
        try {
            ((ColumnLayout) COLUMNS.invokeExact(type)).check(endsLine);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    public static FieldCodec codecOf(Schema schema, boolean isKey, boolean isLast) {
        try {
            return (FieldCodec) SCHEMA_CODEC.invokeExact(schema, isKey, isLast);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Returns the codec of whole values. It looks up the classes of values in the given loaders. */
    public static FieldCodec codecOf(
            Describer describer,
            Description values,
            boolean isKey,
            List<ClassLoader> loaders,
            ClassInspector inspector) {
        try {
            return (FieldCodec) CODEC.invokeExact(describer, values, isKey, loaders, inspector);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** None of the methods declares a checked exception. */
    private static RuntimeException unchecked(Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
        return (RuntimeException) thrown;
    }
}
