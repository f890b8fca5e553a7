package dev.jangada.planner.transform;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The element type of a data set, resolved on first use. A data set that is never grouped, materialized or written
 * needs no supported type. Owned by one thread.
 */
public final class LazyType {
    /** The number of stack frames between {@link #inferred} and the user's code. */
    private static final int CALLS = 2;

    private final Supplier<Type<?>> finder;
    private @Nullable Type<Object> found;

    private LazyType(Supplier<Type<?>> finder) {
        this.finder = finder;
    }

    /** Wraps a known type. */
    public static LazyType of(Type<?> type) {
        return new LazyType(() -> type);
    }

    /** Returns a type that a function supplies when it is needed. The function may throw {@link JobDefinitionException}. */
    public static LazyType from(Supplier<Type<?>> finder) {
        return new LazyType(finder);
    }

    /**
     * Returns the type of the class that the compiler inferred. API methods must call this method directly, so that an
     * error can name the user's source line.
     *
     * @param array the empty array that the compiler passes for an omitted {@code R...} parameter
     */
    public static LazyType inferred(Object[] array) {
        Class<?> values = array.getClass().getComponentType();
        String line = StackWalker.getInstance()
                .walk(calls -> calls.skip(CALLS).findFirst())
                .map(call -> call.getFileName() + ":" + call.getLineNumber())
                .orElse("the definition");
        return new LazyType(() -> {
            try {
                return Type.of(values);
            } catch (JobDefinitionException e) {
                throw new JobDefinitionException(
                        line + " creates records that are grouped or written, but " + e.getMessage(), e);
            }
        });
    }

    /** Returns the type of the same values as keys; see {@link Type#asKey}. */
    public LazyType asKey() {
        return new LazyType(() -> type().asKey());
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
