package dev.jangada.engine.user;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.type.Type;
import org.jspecify.annotations.Nullable;

/** Checks that a key type agrees with {@code equals}. The engine groups keys by their encoded bytes. */
public final class KeyContract {

    private KeyContract() {}

    /** Returns a decoder that checks each key against the previous one. */
    public static Type.Decoder<Object> checking(Type.Decoder<Object> keys) {
        Object[] previous = {keys}; // A sentinel that equals no key.
        return (bytes, offset, length) -> {
            Object key = keys.decode(bytes, offset, length);
            checkDiffers(key, previous[0]);
            previous[0] = key;
            return key;
        };
    }

    /**
     * Checks that the keys of two consecutive groups are not equal. Equal keys with different encodings would be split
     * over several groups, and possibly over several partitions.
     *
     * @throws JobDefinitionException if the keys are equal
     */
    public static void checkDiffers(@Nullable Object key, @Nullable Object previous) {
        if (key != null && key.equals(previous)) {
            throw new JobDefinitionException(
                    "the key equals the previous key but has a different encoding: equal keys must"
                            + " encode to the same bytes, so equals() must compare every encoded field");
        }
    }
}
