package dev.jangada.api.internal;

import dev.jangada.api.Arguments;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.TextSearch;
import dev.jangada.api.internal.codec.ColumnLayout;
import dev.jangada.api.internal.codec.ColumnWriter;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.RecordCodec;
import dev.jangada.api.internal.text.ByteSearch;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Schema;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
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
    private static final MethodHandle RECORD_CODEC = find(RecordType.class, "codec");
    private static final MethodHandle COLUMNS = find(RecordType.class, "columns");
    private static final MethodHandle SCHEMA_CODEC = find(RecordType.class, "codecOf", Schema.class, boolean.class);

    private static final MethodHandle CLASS_CODEC = find(RecordType.class, "codecOf", Class.class, boolean.class);

    private EngineAccess() {}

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

    /**
     * Renders an encoded record like {@link RecordType#render} and counts its columns, so that the caller can detect
     * tabs in the data.
     *
     * @return the number of columns, or 0 if the text is ambiguous: an Optional or List that holds only an empty text
     *     looks as if it were empty
     */
    public static int renderColumns(RecordType<?> type, byte[] bytes, int offset, int length, ByteSink out) {
        ColumnWriter line = new ColumnWriter(out);
        codec(type).writeColumns(bytes, offset, offset + length, line);
        return line.columns();
    }

    /**
     * Returns a function like {@link RecordType#construct} that does not check its values. It does not keep the array.
     */
    public static Function<Object[], Object> uncheckedConstructor(RecordType<?> type) {
        return codec(type)::constructUnchecked;
    }

    private static RecordCodec codec(RecordType<?> type) {
        try {
            return (RecordCodec) RECORD_CODEC.invokeExact(type);
        } catch (Throwable e) {
            throw unchecked(e);
        }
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

    static FieldCodec codecOf(Schema schema, boolean isKey) {
        try {
            return (FieldCodec) SCHEMA_CODEC.invokeExact(schema, isKey);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Returns the codec of a class that has a type. Its encodings can be followed by other data. */
    static FieldCodec codecOf(Class<?> values, boolean isKey) {
        try {
            return (FieldCodec) CLASS_CODEC.invokeExact(values, isKey);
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
