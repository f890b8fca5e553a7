package dev.jangada.planner.transform;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.ErasedType;
import dev.jangada.api.internal.RecordComparisons;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import dev.jangada.planner.types.Signatures;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The element type of a data set, resolved on first use. A data set that is never grouped, materialized or written
 * needs no supported type. Owned by one thread.
 */
public final class LazyType {

    private Supplier<Type<?>> finder;

    /** Whether the class is unknown, so that a later call can still supply it. */
    private boolean isOpen;

    private @Nullable Type<Object> found;

    private LazyType(Supplier<Type<?>> finder) {
        this.finder = finder;
    }

    /** Wraps a known type. */
    public static LazyType of(Type<?> type) {
        return new LazyType(() -> type);
    }

    /**
     * Returns a type that a function supplies when it is needed. The function may throw {@link JobDefinitionException}.
     */
    public static LazyType from(Supplier<Type<?>> finder) {
        return new LazyType(finder);
    }

    /** Returns the type of the results of a user's function. */
    public static LazyType resultOf(Object function) {
        return declared(Signatures.result(function), function);
    }

    /** Returns the type of the elements of the {@code Iterable} that a user's function returns. */
    public static LazyType elementOf(Object function) {
        return declared(Signatures.element(Signatures.result(function)), function);
    }

    /**
     * Returns the type of a class. Call this during the API call that creates the values, so that errors name that
     * line.
     *
     * @param owner an object of the user's, whose class loader knows the classes of the values
     */
    public static LazyType declared(java.lang.reflect.Type declared, Object owner) {
        String origin = StackWalker.getInstance()
                .walk(calls -> calls.dropWhile(call -> call.getClassName().startsWith("dev.jangada.planner."))
                        .findFirst())
                .map(call -> call.getFileName() + ":" + call.getLineNumber())
                .orElse("the definition");
        Class<?> values = Signatures.raw(declared);
        List<ClassLoader> loaders = Stream.of(
                        owner.getClass().getClassLoader(),
                        Thread.currentThread().getContextClassLoader())
                .filter(Objects::nonNull)
                .toList();
        LazyType type = new LazyType(() -> {
            try {
                return Signatures.isErased(values) ? new ErasedType(declared, loaders, origin) : Type.of(values);
            } catch (JobDefinitionException e) {
                throw new JobDefinitionException(
                        origin + " creates records that are grouped or written, but " + e.getMessage(), e);
            }
        });
        type.isOpen = values == Object.class;
        return type;
    }

    /**
     * Takes an unknown class from a function that receives the values. A class without subclasses is certain to be
     * theirs.
     */
    public void learnFrom(Object function) {
        Class<?> values = isOpen && found == null ? Signatures.argument(function) : Object.class;
        if (Modifier.isFinal(values.getModifiers()) && !values.isArray() && !Signatures.isErased(values)) {
            finder = declared(values, function).finder;
            isOpen = false;
        }
    }

    /**
     * Replaces an unknown class, unless something is already encoded without it. Returns whether this is now that type.
     */
    public boolean trySet(Type<?> type) {
        if (isOpen && found == null) {
            found = Erasure.<Type<Object>>erase(type);
        }
        return found == type;
    }

    /** Returns whether the values are encoded together with their classes. */
    public boolean isErased() {
        return type() instanceof ErasedType;
    }

    /** Returns this type for values that are sorted. It refuses a record that has another order of its own. */
    public LazyType sorted() {
        RecordComparisons.check(type(), true);
        return this;
    }

    /** Returns the type of the same values as keys; see {@link Type#asKey}. */
    public LazyType asKey() {
        return new LazyType(() -> type().asKey());
    }

    /** Returns the type in which keys are stored and written. A decimal keeps its scale there, or is refused. */
    public LazyType asStoredKey() {
        return new LazyType(() -> type() instanceof ErasedType erased
                ? erased.asStoredKey()
                : Encoding.lacksDecimals(type()) ? type().asKey() : type());
    }

    /**
     * Resolves the type.
     *
     * @throws JobDefinitionException if the elements have no supported type
     */
    public Type<Object> type() {
        if (found == null) {
            Type<?> type = finder.get();
            if (type == null) {
                throw new JobDefinitionException("the job groups or writes records whose type is null: pass a Type to"
                        + " the operator that creates them, or return one from the format's type()");
            }
            found = Erasure.<Type<Object>>erase(type);
        }
        return found;
    }

    /**
     * Rejects a record type that cannot be written as text. {@code endsLine} is true if no column follows the record.
     */
    public void checkText(boolean endsLine) {
        if ((Object) type() instanceof RecordType<?> records) {
            EngineAccess.checkText(records, endsLine);
        }
    }
}
