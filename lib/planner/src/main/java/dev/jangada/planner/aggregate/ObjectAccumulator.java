package dev.jangada.planner.aggregate;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.planner.check.AggregateCheck;
import dev.jangada.planner.check.CheckedMerge;
import dev.jangada.planner.transform.FunctionResults;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An accumulator whose state is an object. A value may be large, or a view that expires with its record. A batch has
 * only one row, unless the type of the values rules that out.
 */
abstract class ObjectAccumulator extends Accumulator {
    /** The memory of a small object and of the reference to it. */
    private static final int OBJECT_BYTES = 64;

    /** Objects take about four times their encoded size, and may double before they are measured again. */
    private static final int BYTES_PER_ENCODED_BYTE = 8;

    final Type<Object> type;
    final ByteSink scratch = new ByteSink(32);
    private final Type.Decoder<Object> decoder;
    private final @Nullable Object[] staged;
    private long added;

    /** Assigned so that the JIT compiler does not remove the prefetching loads. */
    @SuppressWarnings("UnusedVariable")
    private int touched;

    ObjectAccumulator(int width, Type<Object> type, @Nullable Type<Object> values) {
        super(width);
        this.staged = new Object[AggregateColumn.canWait(values) ? GroupStates.BATCH : 1];
        this.type = type;
        this.decoder = type.decoder();
    }

    abstract void add(long[] states, int at, Object value) throws Exception;

    /** Returns the object that {@link #add} will read, or null. */
    @Nullable
    Object current(long[] states, int at) {
        return null;
    }

    @Override
    final void stage(int row, @Nullable Object value) {
        staged[row] = value;
    }

    @Override
    final boolean takesBatches() {
        return staged.length > 1;
    }

    @Override
    final void update(long[] states, int[] groups, int offset, int rows) throws Exception {
        int sum = 0;
        for (int row = 0; rows > 1 && row < rows; row++) { // The cache misses of these loads overlap.
            sum += current(states, groups[row] + offset) instanceof String ? 1 : 0;
        }
        touched = sum;
        for (int row = 0; row < rows; row++) {
            Object value = staged[row];
            if (value != null) {
                failedRow = row;
                add(states, groups[row] + offset, value);
            }
        }
        failedRow = -1;
    }

    final byte[] encode(Type<Object> encoding, Object value) {
        scratch.clear();
        encoding.encode(value, scratch);
        return Arrays.copyOf(scratch.bytes(), scratch.length());
    }

    final Object decode(byte[] bytes) {
        return decoder.decode(bytes, 0, bytes.length);
    }

    /** Counts a value. Measures the objects of a user's function whenever the number of values has doubled. */
    final void measure(UnaryOperator<Object> content) {
        if (Long.bitCount(++added) == 1 && added > 1) {
            objectBytes = 0;
            for (int reference = 1; reference <= objectCount(); reference++) {
                scratch.clear();
                type.encode(content.apply(get(reference)), scratch);
                objectBytes += OBJECT_BYTES + (long) BYTES_PER_ENCODED_BYTE * scratch.length();
            }
        }
    }

    @Override
    void clear() {
        super.clear();
        added = 0;
    }

    /** Keeps the smallest, the largest or the first value in encoded form. */
    static final class Extreme extends ObjectAccumulator {
        private final int direction;

        /** Defines the order. The first value needs none. */
        private final Type<Object> keyType;

        /**
         * Creates an accumulator. {@code direction} is 1 for the largest value, -1 for the smallest, and 0 for the
         * first.
         */
        Extreme(Type<Object> type, int direction) {
            super(2, type, type);
            this.direction = direction;
            this.keyType = direction == 0 ? type : type.asKey();
        }

        /** The state refers to the encoding as a key, which defines the order, and to the value's own encoding. */
        @Override
        void add(long[] states, int at, Object value) {
            if (states[at] != 0 && direction == 0) {
                return;
            }
            scratch.clear();
            keyType.encode(value, scratch);
            int order = order(scratch.bytes(), scratch.length(), states[at]);
            if (order > 0 || (order == 0 && keyType != type)) {
                byte[] key = Arrays.copyOf(scratch.bytes(), scratch.length());
                offer(states, at, key, keyType == type ? key : encode(type, value));
            }
        }

        private int order(byte[] key, int length, long reference) {
            if (reference == 0) {
                return 1;
            }
            byte[] kept = (byte[]) get(reference);
            return direction * Arrays.compareUnsigned(key, 0, length, kept, 0, kept.length);
        }

        /**
         * Among equal keys such as 1.0 and 1.00, keeps the smaller encoding, so that the order of the values is
         * irrelevant.
         */
        private void offer(long[] states, int at, byte[] key, byte[] value) {
            int order = order(key, key.length, states[at]);
            if (order > 0
                    || (order == 0
                            && direction != 0
                            && Arrays.compareUnsigned(value, (byte[]) get(states[at + 1])) < 0)) {
                objectBytes += 2L * (key.length - (states[at] == 0 ? 0 : ((byte[]) get(states[at])).length));
                states[at] = put(states[at], key, OBJECT_BYTES);
                states[at + 1] = put(states[at + 1], value, 0);
            }
        }

        @Override
        void write(long[] states, int at, ByteSink out) {
            int encodings = states[at] == 0 ? 0 : keyType == type ? 1 : 2;
            PartialResult.writeNumber(encodings, out);
            for (int i = 0; i < encodings; i++) {
                PartialResult.writeBytes((byte[]) get(states[at + i]), out);
            }
        }

        @Override
        void merge(long[] states, int at, PartialResult in) {
            long encodings = in.readNumber();
            if (encodings > 0) {
                byte[] key = in.readBytes();
                offer(states, at, key, encodings == 1 ? key : in.readBytes());
            }
        }

        @Override
        Object result(long[] states, int at, long divisor, Class<?> component) {
            return decode((byte[]) get(states[at + 1]));
        }
    }

    /**
     * Merges values from first to last with a user's function. The state refers to the merged value. It may also refer
     * to the next value, which waits because the check of the function needs three.
     */
    static final class Merged extends ObjectAccumulator {
        private final CheckedMerge function;
        private final boolean isImmutable;

        Merged(CheckedMerge function, Type<Object> type) {
            super(2, type, type);
            this.function = function;
            this.isImmutable = AggregateColumn.isImmutable(type);
        }

        /** The function may keep or change its arguments, so it gets copies. */
        @Override
        void add(long[] states, int at, Object value) throws Exception {
            addCopy(states, at, isImmutable ? value : decode(encode(type, value)));
            measure(UnaryOperator.identity());
        }

        @Override
        @Nullable
        Object current(long[] states, int at) {
            return states[at] == 0 ? null : get(states[at]);
        }

        private void addCopy(long[] states, int at, Object value) throws Exception {
            if (states[at] == 0) {
                states[at] = put(0, value, OBJECT_BYTES);
            } else if (states[at + 1] > 0) {
                put(states[at], function.merge(List.of(get(states[at]), get(states[at + 1]), value)), 0);
                states[at + 1] = -states[at + 1]; // The place in the list is used again.
            } else if (function.isCheckDue()) {
                states[at + 1] = put(-states[at + 1], value, OBJECT_BYTES);
            } else {
                put(states[at], function.mergeNext(get(states[at]), value), 0);
            }
        }

        @Override
        void write(long[] states, int at, ByteSink out) throws Exception {
            PartialResult.writeBytes(encode(type, result(states, at, 0, Object.class)), out);
        }

        @Override
        void merge(long[] states, int at, PartialResult in) throws Exception {
            addCopy(states, at, decode(in.readBytes()));
        }

        @Override
        Object result(long[] states, int at, long divisor, Class<?> component) throws Exception {
            return states[at + 1] > 0 ? function.mergeNext(get(states[at]), get(states[at + 1])) : get(states[at]);
        }
    }

    /** Holds the accumulators of an {@link AggregateFunction}. */
    static final class UserDefined extends ObjectAccumulator {
        /** The first number of an encoded state says what follows. */
        private static final int NOTHING = 0;

        private static final int ACCUMULATOR = 1;
        private static final int VALUE = 2;

        private final AggregateFunction<Object, Object, Object> function;
        private final AggregateCheck check;
        private final @Nullable Type<Object> values;
        private final boolean defers;

        /** The state of a group. It has either an accumulator or the encoding of one deferred value. */
        private static final class Cell {
            Object content;
            boolean isDeferred;

            @Nullable
            List<Object> sample;

            Cell(Object content) {
                this.content = content;
            }
        }

        /**
         * Creates an accumulator.
         *
         * @param values the type of the values, or null if they have none
         * @param defers whether each group gets one value, which is to be added when its state is merged
         */
        UserDefined(
                AggregateFunction<Object, Object, Object> function,
                Type<Object> type,
                AggregateCheck check,
                @Nullable Type<Object> values,
                boolean defers) {
            super(1, type, values);
            this.function = function;
            this.check = check;
            this.values = values;
            this.defers = defers;
        }

        @Override
        void add(long[] states, int at, Object value) throws Exception {
            if (defers && defer(states, at, value)) {
                return;
            }
            addTo(cell(states, at), value);
            measure(cell -> ((Cell) cell).content);
        }

        @Override
        @Nullable
        Object current(long[] states, int at) {
            return states[at] == 0 ? null : ((Cell) get(states[at])).content;
        }

        private boolean defer(long[] states, int at, Object value) {
            if (values == null) {
                return false;
            }
            try {
                Cell cell = new Cell(encode(values, value));
                cell.isDeferred = true;
                states[at] = put(0, cell, 0);
                return true;
            } catch (IllegalArgumentException | JobDefinitionException hasNoEncoding) {
                return false;
            }
        }

        private Cell cell(long[] states, int at) {
            if (states[at] == 0) {
                Cell cell = new Cell(FunctionResults.requireNonNull("create", function.create()));
                cell.sample = check.newSample();
                states[at] = put(0, cell, OBJECT_BYTES);
            }
            return (Cell) get(states[at]);
        }

        private void addTo(Cell cell, Object value) throws Exception {
            if (cell.sample != null && !check.add(cell.sample, value)) {
                cell.sample = null;
            }
            cell.content = FunctionResults.requireNonNull("add", function.add(cell.content, value));
        }

        /** An empty accumulator is left out, so that the number of tasks without values cannot matter. */
        @Override
        void write(long[] states, int at, ByteSink out) {
            if (states[at] == 0) {
                PartialResult.writeNumber(NOTHING, out);
                return;
            }
            Cell cell = cell(states, at);
            PartialResult.writeNumber(cell.isDeferred ? VALUE : ACCUMULATOR, out);
            PartialResult.writeBytes(cell.isDeferred ? (byte[]) cell.content : encode(type, cell.content), out);
        }

        @Override
        void merge(long[] states, int at, PartialResult in) throws Exception {
            long form = in.readNumber();
            if (form == VALUE) {
                byte[] value = in.readBytes();
                addTo(cell(states, at), Objects.requireNonNull(values).decoder().decode(value, 0, value.length));
            } else if (form == ACCUMULATOR && states[at] == 0) {
                states[at] = put(0, new Cell(decode(in.readBytes())), 0);
            } else if (form == ACCUMULATOR) {
                Cell cell = cell(states, at);
                cell.content =
                        FunctionResults.requireNonNull("merge", function.merge(cell.content, decode(in.readBytes())));
            }
        }

        @Override
        Object result(long[] states, int at, long divisor, Class<?> component) throws Exception {
            return FunctionResults.requireNonNull("finish", function.finish(cell(states, at).content));
        }
    }
}
