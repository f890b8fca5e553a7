package dev.jangada.engine.collect;

import dev.jangada.api.function.Partitioner;
import dev.jangada.api.type.Type;
import dev.jangada.common.KeyBytes;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.engine.user.KeyText;
import dev.jangada.planner.shuffle.OrderedKeyType;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.ShuffleSpec;

/** Chooses the partition of an encoded key. */
public abstract class KeyPartitioner {

    private final int partitions;

    private KeyPartitioner(int partitions) {
        this.partitions = partitions;
    }

    /** Returns the number of partitions. */
    public final int partitions() {
        return partitions;
    }

    /** Returns the partition of a key, from 0 to {@code partitions() - 1}. */
    public abstract int partition(byte[] bytes, int offset, int length) throws TaskException;

    /** Returns the partitioner that hashes whole keys. */
    public static KeyPartitioner byHash(int partitions) {
        return partitions == 1 ? new Single() : new ByHash(partitions);
    }

    /** Returns the partitioner for a shuffle. {@code ranges} is used only for range partitioning. */
    public static KeyPartitioner of(ShuffleSpec spec, int partitions, KeyRanges ranges) {
        if (partitions < 1) {
            throw new IllegalArgumentException("a job with reduce tasks has at least one partition, not " + partitions);
        }
        Partitioning partitioning = spec.partitioning();
        if (partitions == 1) {
            return new Single();
        } else if (partitioning instanceof Partitioning.ByFunction byFunction) {
            return new ByFunction(partitions, spec.keyType(), byFunction.partitioner());
        } else if (partitioning instanceof Partitioning.RoundRobin turns) {
            return new ByFunction(partitions, spec.keyType(), turns);
        } else if (partitioning instanceof Partitioning.ByRange) {
            if (ranges.partitions() != partitions) {
                throw new IllegalArgumentException(
                        "ranges for " + ranges.partitions() + " partitions in a job with " + partitions);
            }
            return ofGroups(spec, new ByRange(partitions, ranges));
        }
        return ofGroups(spec, new ByHash(partitions));
    }

    private static KeyPartitioner ofGroups(ShuffleSpec spec, KeyPartitioner partitioner) {
        return spec.secondarySort()
                .<KeyPartitioner>map(grouping -> new ByPrefix(partitioner, grouping))
                .orElse(partitioner);
    }

    /** Partitions by the grouping key of a secondary sort, so that a group stays in one partition. */
    private static final class ByPrefix extends KeyPartitioner {
        private final KeyPartitioner partitioner;
        private final OrderedKeyType grouping;

        ByPrefix(KeyPartitioner partitioner, OrderedKeyType grouping) {
            super(partitioner.partitions());
            this.partitioner = partitioner;
            this.grouping = grouping;
        }

        @Override
        public int partition(byte[] bytes, int offset, int length) throws TaskException {
            return partitioner.partition(bytes, offset, grouping.groupLength(bytes, offset, length));
        }
    }

    private static final class Single extends KeyPartitioner {
        Single() {
            super(1);
        }

        @Override
        public int partition(byte[] bytes, int offset, int length) {
            return 0;
        }
    }

    private static final class ByHash extends KeyPartitioner {
        ByHash(int partitions) {
            super(partitions);
        }

        @Override
        public int partition(byte[] bytes, int offset, int length) {
            return KeyBytes.partition(KeyBytes.hash(bytes, offset, length), partitions());
        }
    }

    private static final class ByRange extends KeyPartitioner {
        private final KeyRanges ranges;

        ByRange(int partitions, KeyRanges ranges) {
            super(partitions);
            this.ranges = ranges;
        }

        @Override
        public int partition(byte[] bytes, int offset, int length) {
            return ranges.partition(bytes, offset, length);
        }
    }

    private static final class ByFunction extends KeyPartitioner {
        private final Type<Object> type;
        private final Type.Decoder<Object> decoder;
        private final Partitioner<Object> function;

        ByFunction(int partitions, Type<Object> type, Partitioner<Object> function) {
            super(partitions);
            this.type = type;
            this.decoder = type.decoder();
            this.function = function;
        }

        @Override
        public int partition(byte[] bytes, int offset, int length) throws TaskException {
            int partition;
            try {
                partition = function.partition(decoder.decode(bytes, offset, length), partitions());
            } catch (Throwable e) {
                throw UserCodeException.of(
                        "the partitioner failed for key " + KeyText.of(type, bytes, offset, length), e);
            }
            if (partition < 0 || partition >= partitions()) {
                String key = KeyText.of(type, bytes, offset, length);
                String problem = "the partitioner gave partition " + partition + " for key " + key
                        + ": it must be from 0 to " + (partitions() - 1);
                throw new UserCodeException(problem, new IndexOutOfBoundsException(problem));
            }
            return partition;
        }
    }
}
