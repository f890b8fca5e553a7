package dev.jangada.engine.user;

import dev.jangada.api.function.Values;
import dev.jangada.api.internal.NullableKeyType;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.join.SpillSpace;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Presents the values of each group to user code as decoded objects. A value stays valid after the next one is read.
 */
public final class TypedValues {

    private static final int CHECK_EVERY = 1 << 4;
    /** Types whose decoders already copy the bytes. */
    private static final Set<Type<?>> COPIED = Set.of(
            Type.STRING,
            Type.LONG,
            Type.DOUBLE,
            Type.DOUBLE.asKey(),
            Type.BYTES,
            Type.of(Integer.class),
            Type.of(Boolean.class),
            Type.of(Instant.class));

    private final GroupCursor groups;
    private final Type.Decoder<Object> decoder;
    private final FailureLatch latch;
    private final CancellationCheck cancellation;
    private final @Nullable SpillSpace space;
    private @Nullable Group current;
    private long taken;

    /** Creates the values of a combiner, decoded with the given type. */
    public TypedValues(GroupCursor groups, Type<Object> type, FailureLatch latch, CancellationCheck cancellation) {
        this(groups, copyingDecoder(type), latch, cancellation, null);
    }

    /** Creates the values of a reduction or a join. The decoder must not return views of its input. */
    public TypedValues(
            GroupCursor groups, Type.Decoder<Object> decoder, FailureLatch latch, TaskEnvironment environment) {
        this(groups, decoder, latch, environment.cancellation(), ValueFile.space(environment, latch));
    }

    private TypedValues(
            GroupCursor groups,
            Type.Decoder<Object> decoder,
            FailureLatch latch,
            CancellationCheck cancellation,
            @Nullable SpillSpace space) {
        this.groups = groups;
        this.decoder = decoder;
        this.latch = latch;
        this.cancellation = cancellation;
        this.space = space;
    }

    /** Returns a decoder whose results stay valid when the input array is overwritten. */
    public static Type.Decoder<Object> copyingDecoder(Type<Object> type) {
        Type.Decoder<Object> decoder = type.decoder();
        return COPIED.contains(NullableKeyType.plain(type))
                        || (Object) type instanceof RecordType<?>
                        || (Object) type instanceof Aggregation
                ? decoder
                : (bytes, offset, length) ->
                        decoder.decode(Arrays.copyOfRange(bytes, offset, offset + length), 0, length);
    }

    /** Returns the values of the current group, and invalidates those of the previous group. */
    public Values<Object> ofGroup() {
        current = new Group();
        return current;
    }

    /**
     * Each group has its own instance, so an instance that user code retains cannot return the values of another key.
     */
    private final class Group implements Values<Object>, SpillSpace {
        private boolean iterated;

        @Override
        public SpillSpace.SpilledValues createSpill(Type<Object> type) {
            return Objects.requireNonNull(space, "a combiner does not spill").createSpill(type);
        }

        @Override
        public Iterator<Object> iterator() {
            checkUse();
            if (iterated) {
                throw new IllegalStateException(
                        "the values of a key can be iterated only once:" + " copy them to a list to read them again");
            }
            iterated = true;
            return new Cursor(this);
        }

        private void checkUse() {
            latch.checkThread();
            if (current != this) {
                throw new IllegalStateException("the values of a key are available only during the call that"
                        + " receives them: copy them to a list to use them later");
            }
        }
    }

    private final class Cursor implements Iterator<Object> {
        private final Group group;

        Cursor(Group group) {
            this.group = group;
        }

        @Override
        public boolean hasNext() {
            group.checkUse();
            try {
                return groups.hasNextValue();
            } catch (IOException e) {
                throw latch.record(e);
            } catch (TaskException e) {
                throw latch.record(e);
            }
        }

        @Override
        public Object next() {
            group.checkUse();
            try {
                if (!groups.nextValue()) {
                    throw new NoSuchElementException("the key has no more values");
                }
                if ((++taken & (CHECK_EVERY - 1)) == 0) {
                    cancellation.check();
                }
            } catch (IOException e) {
                throw latch.record(e);
            } catch (TaskException e) {
                throw latch.record(e);
            }
            RecordCursor record = groups.record();
            return decoder.decode(record.bytes(), record.valueOffset(), record.valueLength());
        }
    }
}
