package dev.jangada.engine.shuffle;

import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;

/**
 * The memory for fetched segments, which the attempts of a thread reuse. Segments live long enough to reach the old
 * generation, so with an array for each of them the heap would grow by the size of the shuffle. Owned by one thread.
 */
final class FetchBuffer {
    private static final ThreadLocal<SoftReference<FetchBuffer>> IDLE = new ThreadLocal<>();

    private ByteBuffer free = ByteBuffer.allocate(0);
    private long requested;
    /** The size that would have sufficed for the last attempt. */
    private int wanted;

    /** Returns an empty buffer. The caller owns it until it is released. */
    static FetchBuffer take() {
        FetchBuffer idle = IDLE.get() == null ? null : IDLE.get().get();
        IDLE.remove();
        return idle == null ? new FetchBuffer() : idle;
    }

    /** Returns room for a segment. It is valid until the buffer is released. */
    ByteBuffer allocate(int length) {
        if (requested == 0 && wanted > free.capacity()) {
            free = ByteBuffer.allocate(wanted + wanted / 4); // The inputs of a step's tasks differ a little.
        }
        requested += length;
        if (length > free.remaining()) {
            return ByteBuffer.allocate(length);
        }
        free.position(free.position() + length);
        return free.slice(free.position() - length, length);
    }

    void release() {
        wanted = (int) Math.min(requested, ShuffledSegments.MAX_ARRAY_BYTES);
        requested = 0;
        free.clear();
        IDLE.set(new SoftReference<>(this));
    }
}
