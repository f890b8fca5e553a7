package dev.jangada.planner.transform;

import dev.jangada.api.error.JobDefinitionException;
import org.jspecify.annotations.Nullable;

/** Checks the results of user functions, so that a null is reported at its origin and not where it is first used. */
public final class FunctionResults {
    private FunctionResults() {}

    /**
     * Returns the result if it is not null.
     *
     * @param function the name of the function in the message, such as {@code order} for "the order function"
     * @throws JobDefinitionException if the result is null
     */
    public static <T> T requireNonNull(String function, @Nullable T result) {
        if (result == null) {
            throw new JobDefinitionException("the " + function
                    + " function returned null: return a value or an Optional, or remove the record with filter first");
        }
        return result;
    }

    /** Returns a record that is about to be stored or written, if it is not null. */
    public static Object requireRecord(@Nullable Object record) {
        if (record == null) {
            throw nullRecord();
        }
        return record;
    }

    /** Returns the failure for a key that is null, although its type has no such value. */
    public static JobDefinitionException nullKey() {
        return new JobDefinitionException("the key function returned null, which a key of this kind cannot be:"
                + " return an Optional, or remove the record with filter first");
    }

    static JobDefinitionException nullRecord() {
        return new JobDefinitionException("a function returned null, which can be shuffled or written only inside a"
                + " record or a collection: remove it with filter(Objects::nonNull), or return an Optional");
    }
}
