package dev.jangada.planner.transform;

import org.jspecify.annotations.Nullable;

/** Checks what a program's function returned, so that a null is reported there and not where the engine first uses it. */
public final class FunctionResults {
    private FunctionResults() {}

    /**
     * Returns the result of a function.
     *
     * @param function what the program knows it as, such as {@code order} for "the order function"
     * @throws IllegalArgumentException if the result is null
     */
    public static <T> T requireNonNull(String function, @Nullable T result) {
        if (result == null) {
            throw new IllegalArgumentException("the " + function
                    + " function returned null: return a value, or leave the record out with filter before it");
        }
        return result;
    }
}
