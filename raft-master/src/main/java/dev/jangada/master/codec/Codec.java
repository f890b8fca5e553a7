package dev.jangada.master.codec;

import com.google.protobuf.Message;
import org.jspecify.annotations.Nullable;

/**
 * Converts one type of the core to and from one type of message. {@link Codecs} has the instances. Thread-safe.
 *
 * @param <V> a record or a sealed type
 * @param <M> the message that stores it
 */
public final class Codec<V, M extends Message> {
    private final RecordMapper mapper;
    private final Class<V> type;
    private final M empty;

    /** Derived at the first use, so that a master starts sooner. Threads that race derive equal layouts. */
    private volatile @Nullable Layout layout;

    Codec(RecordMapper mapper, Class<V> type, M empty) {
        this.mapper = mapper;
        this.type = type;
        this.empty = empty;
    }

    @SuppressWarnings("unchecked") // The builder is that of an M.
    public M encode(V value) {
        Message.Builder message = empty.newBuilderForType();
        layout().write(value, message);
        return (M) message.build();
    }

    /**
     * Decodes a message. The result is the same on every master.
     *
     * @throws MalformedMessageException if a field is missing or out of range
     */
    public V decode(M message) throws MalformedMessageException {
        return type.cast(layout().read(message));
    }

    private Layout layout() {
        Layout known = layout;
        if (known == null) {
            known = mapper.layout(type, empty.getDescriptorForType());
            layout = known;
        }
        return known;
    }
}
