package dev.jangada.planner.transform;

import dev.jangada.api.function.Operator;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.internal.codec.HashedBytes;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.util.HashSet;
import java.util.Set;

/**
 * Drops pairs whose key it has seen recently. A semi join needs each key of its build side only once, so this keeps a
 * frequent key from filling the memory of the join. Owned by the task's thread.
 */
public final class DuplicateKeyFilter implements Operator<Object, Object> {

    private static final int MAX_BYTES = 4 << 20;

    /** The approximate memory of a remembered key beyond its bytes. */
    private static final int OVERHEAD_BYTES = 100;

    private final Type<Object> keyType;
    private final Operator<Object, Object> next;
    private final Set<HashedBytes> seen = new HashSet<>();
    private long bytes;

    public DuplicateKeyFilter(Type<Object> keyType, Operator<Object, Object> next) {
        this.keyType = keyType;
        this.next = next;
    }

    @Override
    public void accept(Object pair) throws Exception {
        Utf8 key = Encoding.encode(keyType, ((Pair) pair).key());
        if (seen.add(new HashedBytes(key))) {
            bytes += key.length() + OVERHEAD_BYTES;
            if (bytes > MAX_BYTES) {
                seen.clear();
                bytes = 0;
            }
            next.accept(pair);
        }
    }
}
