package dev.jangada.planner.transform;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the type of what is in a data set when it is needed: what is neither grouped nor written needs none. Used by one thread.
 */
public final class LazyType {
    /** How many calls lie between the line of the program and the one that looks for it. */
    private static final int CALLS = 2;

    private final Supplier<Type<?>> finder;
    private @Nullable Type<Object> found;

    private LazyType(Supplier<Type<?>> finder) {
        this.finder = finder;
    }

    /** One that is known. */
    public static LazyType of(Type<?> type) {
        return new LazyType(() -> type);
    }

    /** Returns a type that a function supplies when it is needed. The function may throw {@link JobDefinitionException}. */
    public static LazyType from(Supplier<Type<?>> finder) {
        return new LazyType(finder);
    }

    /**
     * That of the class that the compiler has inferred. Methods that a program calls have to call this themselves, so that its line
     * can be named.
     *
     * @param array what the compiler passes where a program leaves out {@code R...}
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
                throw new JobDefinitionException(line + " creates records that are grouped or written, but " + e.getMessage(), e);
            }
        });
    }

    /**
     * The type.
     *
     * @throws JobDefinitionException when there is none
     */
    public Type<Object> type() {
        if (found == null) {
            found = Erasure.<Type<Object>>erase(finder.get());
        }
        return found;
    }

    /** Refuses what lines can't show; {@code endsLine} says that nothing follows it. */
    public void checkText(boolean endsLine) {
        if ((Object) type() instanceof RecordType<?> records) {
            records.checkText(endsLine);
        }
    }
}
