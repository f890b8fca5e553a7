package dev.jangada.planner.transform;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.internal.ErasedType;
import dev.jangada.api.internal.NullableKeyType;
import dev.jangada.api.internal.RecordComparisons;
import dev.jangada.api.internal.model.Description;
import dev.jangada.api.internal.model.JobTypes;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import dev.jangada.usercode.loader.Signatures;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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

    /** The conversions of the job, which also apply if the type is resolved after {@code define} has returned. */
    private final JobTypes job = JobTypes.current();

    /** The type of the same elements as values, if this is a type of keys. */
    private @Nullable LazyType asValues;

    /** The types with which later operators encode these keys. */
    private final List<LazyType> successors = new ArrayList<>();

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
        return keys(() -> type().asKey());
    }

    private LazyType keys(Supplier<Type<?>> keyType) {
        LazyType keys = new LazyType(keyType);
        keys.asValues = asValue();
        return keys;
    }

    /** Returns the type of these keys when they become records, which must come back from a shuffle as they were. */
    public LazyType asValue() {
        return asValues == null ? this : asValues;
    }

    /** Returns the type in which keys are stored and written. A decimal, set or map keeps its form, or is refused. */
    public LazyType asStoredKey() {
        return keys(() -> type() instanceof ErasedType erased
                ? erased.asStoredKey()
                : Encoding.lacksKeyForms(type()) ? type().asKey() : type());
    }

    /**
     * Returns the type of these keys if a function creates them, which may return null. A {@code Long} would lose its
     * fixed length, so it has null only if the function is declared to return one.
     */
    public LazyType orNullFrom(Object... functions) {
        if (Stream.of(functions).allMatch(Signatures::returnsPrimitive)) {
            return this;
        }
        boolean isDeclared = Stream.of(functions).anyMatch(Signatures::mayReturnNull);
        return keys(() -> (Object) type() == Type.LONG && !isDeclared ? type() : NullableKeyType.of(type()));
    }

    /** Notes that these keys are later encoded with another type. They can then be null only if that type allows it. */
    public void passesTo(LazyType later) {
        successors.add(later);
    }

    /** Returns whether a key may be null. */
    public boolean acceptsNull() {
        return acceptsNull(new HashSet<>());
    }

    private boolean acceptsNull(Set<LazyType> seen) {
        return !seen.add(this)
                || (type() instanceof NullableKeyType
                        && successors.stream().allMatch(later -> later.acceptsNull(seen)));
    }

    /** Returns a type for the elements of two data sets, which may have different subclasses of one class. */
    public LazyType unitedWith(LazyType other) {
        if (other == this || isOpen || other.isOpen) {
            return this;
        }
        LazyType any = declared(Object.class, this);
        return from(() -> areSiblings(other) ? any.type() : type());
    }

    private boolean areSiblings(LazyType other) {
        Optional<Class<?>> mine = EngineAccess.describe(type()).map(Description::boxed);
        Optional<Class<?>> theirs = other.type() instanceof ErasedType erased
                ? Optional.of(Signatures.raw(erased.declared()))
                : EngineAccess.describe(other.type()).map(Description::boxed);
        return mine.isPresent() && theirs.isPresent() && !mine.get().isAssignableFrom(theirs.get());
    }

    /**
     * Resolves the type.
     *
     * @throws JobDefinitionException if the elements have no supported type
     */
    public Type<Object> type() {
        if (found == null) {
            Type<?> type = job.call(finder);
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
