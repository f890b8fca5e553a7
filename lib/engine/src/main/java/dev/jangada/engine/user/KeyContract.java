package dev.jangada.engine.user;

import dev.jangada.api.error.JobDefinitionException;

/** Checks that a key type agrees with {@code equals}. The engine groups keys by their encoded bytes. */
public final class KeyContract {

    private KeyContract() {}

    /**
     * Checks that the keys of two consecutive groups are not equal. Equal keys with different encodings would be split over
     * several groups, and possibly over several partitions.
     *
     * @throws JobDefinitionException if the keys are equal
     */
    public static void checkDiffers(Object key, Object previous) {
        if (key.equals(previous)) {
            throw new JobDefinitionException(
                    "it equals the key before it, and is another one by its encoding: a type must encode"
                            + " equal values alike, and equals() must take keys for equal only if all that is encoded is");
        }
    }
}
