package dev.jangada.engine.user;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.RecordComparisons;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a key type agrees with {@code equals}. The engine groups keys by their encoded bytes, so equal keys with
 * different encodings would form several groups.
 *
 * <p>The planner tries the {@code equals} of a class on examples. This check tries it on the keys of a task. It
 * compares each key with the previous one, and with an earlier one that has a similar hash code. It therefore does not
 * need sorted keys. Owned by one thread.
 */
public final class KeyContract implements Type.Decoder<Object> {
    private static final int SLOTS = 1 << 14;

    /** A longer key is compared only with its neighbors. This bounds the remembered encodings at 4 MiB. */
    private static final int MAX_REMEMBERED_BYTES = 256;

    private record Seen(Object key, Utf8 encoded) {}

    private final Type.Decoder<Object> keys;
    private final @Nullable Seen[] byHashCode = new Seen[SLOTS];
    private @Nullable Seen previous;

    private KeyContract(Type.Decoder<Object> keys) {
        this.keys = keys;
    }

    /**
     * Returns a decoder for the keys of one task. If user code decides which keys are equal, the decoder throws {@link
     * JobDefinitionException} for a key that equals an earlier one with another encoding.
     */
    public static Type.Decoder<Object> decoder(Type<Object> type) {
        Type.Decoder<Object> plain = TypedValues.copyingDecoder(type);
        return RecordComparisons.mayHaveOwnEquals(type) ? new KeyContract(plain) : plain;
    }

    @Override
    public Object decode(byte[] bytes, int offset, int length) {
        Object key = keys.decode(bytes, offset, length);
        if (key != null) {
            Seen seen = new Seen(key, Utf8.wrap(bytes, offset, length).copy());
            int hash = key.hashCode();
            int slot = (hash ^ (hash >>> 16)) & (SLOTS - 1);
            compare(seen, previous);
            compare(seen, byHashCode[slot]);
            previous = seen;
            if (length <= MAX_REMEMBERED_BYTES) {
                byHashCode[slot] = seen;
            }
        }
        return key;
    }

    /** A join may divide a frequent key among several groups, so the same encoding can come again. */
    private void compare(Seen seen, @Nullable Seen earlier) {
        if (earlier != null
                && seen.key().equals(earlier.key())
                && !seen.encoded().equals(earlier.encoded())
                // User code may have changed the earlier object.
                && seen.key()
                        .equals(keys.decode(
                                earlier.encoded().toByteArray(),
                                0,
                                earlier.encoded().length()))) {
            throw new JobDefinitionException(
                    "the key equals an earlier key but has a different encoding: equal keys must"
                            + " encode to the same bytes, so equals() must compare every encoded field");
        }
    }
}
