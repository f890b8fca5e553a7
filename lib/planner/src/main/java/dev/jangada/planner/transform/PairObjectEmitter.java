package dev.jangada.planner.transform;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.util.Arrays;

/** An emitter that turns each emitted key and value into a {@link Pair} for the next transform. Owned by one thread. */
public final class PairObjectEmitter implements Emitter<Object, Object> {
    private final Collector<Object> out;
    private final LazyType keyType;
    private final LazyType valueType;
    private final ByteSink sink = new ByteSink(Long.BYTES);

    public PairObjectEmitter(Collector<Object> out, LazyType keyType, LazyType valueType) {
        this.out = out;
        this.keyType = keyType;
        this.valueType = valueType;
    }

    @Override
    public void emit(Object key, Object value) {
        out.emit(new Pair(checked(key), value));
    }

    @Override
    public void emit(Utf8 key, long value) {
        boolean isText = (Object) keyType.type() == Type.TEXT;
        out.emit(new Pair(isText ? key : text(key.toString()), number(value, valueType.type())));
    }

    @Override
    public void emit(String key, long value) {
        out.emit(new Pair(text(key), number(value, valueType.type())));
    }

    @Override
    public void emit(Object key, int value) {
        out.emit(new Pair(checked(key), number(value, valueType.type())));
    }

    @Override
    public void emit(long key, long value) {
        out.emit(new Pair(number(key, keyType.type()), number(value, valueType.type())));
    }

    private Object checked(Object key) {
        if (key == null && !keyType.acceptsNull()) {
            throw FunctionResults.nullKey();
        }
        return key;
    }

    /** Converts a string to the declared key type. */
    private Object text(String key) {
        Object type = keyType.type();
        if (type == Type.STRING) {
            return key;
        } else if (type == Type.TEXT) {
            return Utf8.of(key);
        }
        throw new IllegalArgumentException("emit with a text key needs a key of type TEXT or STRING, not "
                + keyType.type().name());
    }

    private Object number(long number, Type<Object> type) {
        return number(number, type, sink);
    }

    /** Converts an emitted number to its declared type, with {@code sink} as scratch space. */
    public static Object number(long number, Type<Object> type, ByteSink sink) {
        if ((Object) type == Type.LONG) {
            return number;
        }
        sink.clear();
        type.encodeLong(number, sink);
        return type.decoder().decode(Arrays.copyOf(sink.bytes(), sink.length()), 0, sink.length());
    }

    @Override
    public TaskContext context() {
        return out.context();
    }
}
