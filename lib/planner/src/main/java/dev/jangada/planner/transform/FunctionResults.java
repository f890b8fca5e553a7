package dev.jangada.planner.transform;

import org.jspecify.annotations.Nullable;

/** Checks the results of user functions, so that a null is reported at its origin and not where it is first used. */
public final class FunctionResults {
    private FunctionResults() {}

    /**
     * Returns the result if it is not null.
     *
     * @param function the name of the function in the message, such as {@code order} for "the order function"
     * @throws IllegalArgumentException if the result is null
     */
    public static <T> T requireNonNull(String function, @Nullable T result) {
        if (result == null) {
            throw new IllegalArgumentException("the " + function
                    + " function returned null: return a value, or remove the record with filter first");
        }
        return result;
    }
}
