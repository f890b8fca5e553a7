package dev.jangada.engine.user;

import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.internal.NullableKeyType;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.transform.Erasure;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.transform.PairObjectEmitter;
import dev.jangada.planner.transform.Throwables;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Encodes the pairs that user code emits and passes them to a consumer. Owned by the task's thread. */
public sealed class PairEmitter implements Emitter<Object, Object> permits TextCountEmitter {

    private static final int CHECK_EVERY = 1 << 4;

    private final Type<Object> keyType;
    private final Type<Object> valueType;
    private final LazyType declared;
    private final boolean textKey;
    private final boolean viewKey;
    private final boolean viewValue;
    private final boolean longValue;

    private final int objectBytes;

    private final ValueMode mode;
    private final PairConsumer consumer;
    private final TaskContext context;
    private final CancellationCheck cancellation;
    private final FailureLatch latch;
    private final ByteSink keySink = new ByteSink(64);
    private final ByteSink valueSink = new ByteSink(64);

    /** The consumer, as long as it finds groups by their key objects. */
    private @Nullable GroupConsumer groups;

    private long records;
    private long bytes;

    /** How emitted values are passed to the consumer. */
    public enum ValueMode {
        /** Values are encoded with their type. */
        ENCODED,
        /** Values are passed as primitive longs. */
        NUMBER,
        /** Values are passed as objects, to an aggregation. */
        OBJECT,
        /** Values are ignored, and each pair counts as 1. */
        COUNT
    }

    /** Receives encoded pairs. The arrays are valid only during the call. */
    public interface PairConsumer {
        /** Receives a pair. */
        void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
                throws IOException, TaskException;

        /** Receives a pair whose value is a {@link Type#LONG}. */
        void addLong(byte[] key, int keyOffset, int keyLength, long value) throws IOException, TaskException;

        /**
         * Receives a pair in the mode {@link ValueMode#OBJECT}. It passes on the exceptions of user functions. By
         * default it ignores the value, as a sample of keys does.
         */
        default void addValue(byte[] key, int keyOffset, int keyLength, Object value) throws Exception {
            addLong(key, keyOffset, keyLength, 0);
        }
    }

    /** A consumer that finds the groups of some key objects without their encoding. Groups are not negative. */
    public interface GroupConsumer {
        /** Returns the group of a key, or a negative number if it is not known. */
        int findGroup(@Nullable Object key);

        /**
         * Returns the group of a key that was not found, given its encoding. A negative result means that this pair and
         * all later ones must be passed with their encoded keys.
         */
        int addGroup(@Nullable Object key, byte[] bytes, int length) throws IOException, TaskException;

        /** Returns the size of the encoded key of a group. */
        int keyLength(int group);

        /** Like {@link PairConsumer#addLong}. */
        void addLong(int group, long value) throws IOException, TaskException;

        /** Like {@link PairConsumer#addValue}, but not for a partial result. */
        void addValue(int group, Object value) throws Exception;
    }

    /**
     * The encoding of emitted pairs.
     *
     * @param keyType the declared key type
     * @param valueType the declared value type
     * @param mode how values are passed to the consumer
     * @param objectBytes the size that a value counts as in the mode {@link ValueMode#OBJECT}
     */
    public record PairEncoding(Type<Object> keyType, LazyType valueType, ValueMode mode, int objectBytes) {
        /** Creates the encoding of pairs whose values are encoded with their type. */
        public PairEncoding(Type<Object> keyType, Type<Object> valueType) {
            this(keyType, LazyType.of(valueType), ValueMode.ENCODED, 0);
        }
    }

    /** Creates an emitter. Failures of the consumer are recorded in the latch. */
    public static PairEmitter of(
            PairEncoding form,
            PairConsumer consumer,
            TaskContext context,
            CancellationCheck cancellation,
            FailureLatch latch) {
        return (Object) form.keyType() == Type.TEXT
                        && (form.mode() == ValueMode.NUMBER || form.mode() == ValueMode.COUNT)
                ? new TextCountEmitter(form, consumer, context, cancellation, latch)
                : new PairEmitter(form, consumer, context, cancellation, latch);
    }

    PairEmitter(
            PairEncoding form,
            PairConsumer consumer,
            TaskContext context,
            CancellationCheck cancellation,
            FailureLatch latch) {
        this.keyType = form.keyType();
        this.declared = form.valueType();
        this.valueType = form.mode() == ValueMode.ENCODED ? declared.type() : Erasure.erase(Type.LONG);
        this.mode = form.mode();
        Object key = NullableKeyType.plain(keyType);
        Object value = valueType;
        this.viewKey = key == Type.TEXT;
        this.viewValue = value == Type.TEXT;
        this.textKey = viewKey || key == Type.STRING;
        this.longValue = value == Type.LONG && mode != ValueMode.OBJECT;
        this.objectBytes = form.objectBytes();
        this.consumer = consumer;
        this.groups = consumer instanceof GroupConsumer able && !viewKey ? able : null;
        this.context = context;
        this.cancellation = cancellation;
        this.latch = latch;
    }

    /** Returns what receives the pairs. */
    public PairConsumer consumer() {
        return consumer;
    }

    public Type<Object> keyType() {
        return keyType;
    }

    /** Returns the type of the values if the consumer takes their encodings. */
    public Optional<Type<Object>> encodedValueType() {
        return mode == ValueMode.ENCODED ? Optional.of(valueType) : Optional.empty();
    }

    /** Counts pairs that have reached an aggregation in another way, given the size of their keys. */
    public void countAggregated(int pairs, long keyBytes) throws TaskException {
        records += pairs;
        bytes += keyBytes + (long) pairs * (mode == ValueMode.OBJECT ? objectBytes : Long.BYTES);
        cancellation.check(bytes);
    }

    /** Returns the number of emitted pairs. */
    public long records() {
        return records;
    }

    /** Returns the encoded size of the emitted pairs. */
    public long bytes() {
        return bytes;
    }

    @Override
    public TaskContext context() {
        return context;
    }

    @Override
    public void emit(Object key, Object value) {
        latch.checkThread();
        if (viewKey && key instanceof Utf8 view) {
            emitValue(view.bytes(), view.offset(), view.length(), value);
            return;
        } else if (groups != null && !Aggregation.isPartial(value) && emitToGroup(groups, key, value)) {
            return;
        }
        keySink.clear();
        encode(keyType, key, "key", keySink);
        emitValue(keySink.bytes(), 0, keySink.length(), value);
    }

    @Override
    public void emit(Object key, int value) {
        latch.checkThread();
        if (viewKey && key instanceof Utf8 view) {
            emitNumber(view.bytes(), view.offset(), view.length(), value);
            return;
        } else if (groups != null && mode != ValueMode.OBJECT && emitToGroup(groups, key, (long) value)) {
            return;
        }
        keySink.clear();
        encode(keyType, key, "key", keySink);
        emitNumber(keySink.bytes(), 0, keySink.length(), value);
    }

    @Override
    public void emit(Utf8 key, long value) {
        latch.checkThread();
        requireTextKey();
        emitNumber(key.bytes(), key.offset(), key.length(), value);
    }

    @Override
    public void emit(String key, long value) {
        latch.checkThread();
        requireTextKey();
        if (groups != null && key != null && mode != ValueMode.OBJECT && emitToGroup(groups, key, value)) {
            return;
        }
        keySink.clear();
        try {
            keySink.writeUtf8(key);
        } catch (RuntimeException e) {
            throw latch.thrownByEmit(e);
        }
        emitNumber(keySink.bytes(), 0, keySink.length(), value);
    }

    @Override
    public void emit(long key, long value) {
        latch.checkThread();
        keySink.clear();
        keyType.encodeLong(key, keySink);
        emitNumber(keySink.bytes(), 0, keySink.length(), value);
    }

    /** Passes a pair without encoding its key again. Returns false if the consumer does not take it. */
    private boolean emitToGroup(GroupConsumer known, Object key, Object value) {
        int group = known.findGroup(key);
        try {
            if (group < 0) {
                group = addGroup(known, key);
                if (group < 0) {
                    return false;
                }
            }
            int length = known.keyLength(group);
            if (mode == ValueMode.OBJECT) {
                addValue(known, group, value);
            } else {
                known.addLong(group, mode == ValueMode.COUNT ? 1 : number(value));
            }
            count((long) length + (mode == ValueMode.OBJECT ? objectBytes : Long.BYTES));
            return true;
        } catch (IOException e) {
            throw latch.record(e);
        } catch (TaskException e) {
            throw latch.record(e);
        }
    }

    private int addGroup(GroupConsumer known, Object key) throws IOException, TaskException {
        keySink.clear();
        encode(keyType, key, "key", keySink);
        int group = known.addGroup(key, keySink.bytes(), keySink.length());
        groups = group < 0 ? null : known;
        return group;
    }

    private void addValue(GroupConsumer known, int group, Object value) throws IOException, TaskException {
        try {
            known.addValue(group, value);
        } catch (IOException | TaskException e) {
            throw e;
        } catch (Exception e) {
            throw Throwables.rethrow(latch.thrownByEmit(e));
        }
    }

    private void requireTextKey() {
        if (!textKey) {
            throw new IllegalArgumentException(
                    "emit with a text key needs a key of type TEXT or STRING, not " + keyType.name());
        }
    }

    /** Encodes an object and explains a type mismatch, which raw types or unchecked casts can cause. */
    private void encode(Type<Object> type, Object given, String what, ByteSink sink) {
        try {
            type.encode(given, sink);
        } catch (RuntimeException e) {
            boolean isMismatch = given == null || e instanceof ClassCastException;
            throw latch.thrownByEmit(isMismatch ? mismatch(given, what, type.name(), e) : e);
        }
    }

    private long number(Object value) {
        if (value instanceof Long number) {
            return number;
        }
        throw latch.thrownByEmit(mismatch(value, "value", Type.LONG.name(), null));
    }

    private static IllegalArgumentException mismatch(
            @Nullable Object given, String what, String type, @Nullable RuntimeException cause) {
        return new IllegalArgumentException(
                "emit was given " + (given == null ? "null" : "an object of " + given.getClass()) + " as a " + what
                        + ", which the job declares to be " + type,
                cause);
    }

    private void emitValue(byte[] key, int offset, int length, Object value) {
        if (mode == ValueMode.OBJECT) {
            takeObject(key, offset, length, value);
        } else if (mode != ValueMode.ENCODED) {
            take(key, offset, length, mode == ValueMode.COUNT ? 1 : number(value));
        } else if (viewValue && value instanceof Utf8 view) {
            takeEncoded(key, offset, length, view.bytes(), view.offset(), view.length());
        } else {
            valueSink.clear();
            encode(valueType, value, "value", valueSink);
            takeEncoded(key, offset, length, valueSink.bytes(), 0, valueSink.length());
        }
    }

    private void emitNumber(byte[] key, int offset, int length, long value) {
        if (mode == ValueMode.COUNT) {
            take(key, offset, length, 1);
        } else if (longValue) {
            take(key, offset, length, value);
        } else if (mode == ValueMode.OBJECT) {
            takeObject(key, offset, length, PairObjectEmitter.number(value, declared.type(), valueSink));
        } else {
            valueSink.clear();
            valueType.encodeLong(value, valueSink);
            takeEncoded(key, offset, length, valueSink.bytes(), 0, valueSink.length());
        }
    }

    /** Passes an encoded key and a primitive value to the consumer. */
    final void take(byte[] key, int offset, int length, long value) {
        try {
            consumer.addLong(key, offset, length, value);
            count(length + Long.BYTES);
        } catch (IOException e) {
            throw latch.record(e);
        } catch (TaskException e) {
            throw latch.record(e);
        }
    }

    private void takeObject(byte[] key, int offset, int length, Object value) {
        try {
            consumer.addValue(key, offset, length, value);
            count((long) length + objectBytes);
        } catch (IOException e) {
            throw latch.record(e);
        } catch (TaskException e) {
            throw latch.record(e);
        } catch (Exception e) {
            throw Throwables.rethrow(latch.thrownByEmit(e));
        }
    }

    /** Passes an encoded pair to the consumer. */
    public final void takeEncoded(byte[] key, int offset, int length, byte[] value, int valueOffset, int valueLength) {
        try {
            consumer.add(key, offset, length, value, valueOffset, valueLength);
            count((long) length + valueLength);
        } catch (IOException e) {
            throw latch.record(e);
        } catch (TaskException e) {
            throw latch.record(e);
        }
    }

    private void count(long size) throws TaskException {
        bytes += size;
        if ((++records & (CHECK_EVERY - 1)) == 0) {
            cancellation.check(bytes);
        }
    }
}
