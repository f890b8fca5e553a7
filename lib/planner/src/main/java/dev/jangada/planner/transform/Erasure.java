package dev.jangada.planner.transform;

/** Converts between the typed interfaces of the API and the planner, which treats every record as an {@code Object}. */
public final class Erasure {

    private Erasure() {}

    /**
     * Casts without a check. This is safe for types and functions because the typed API lets only matching records
     * reach them.
     */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public static <E> E erase(Object typed) {
        return (E) typed;
    }
}
