package dev.jangada.engine;

import dev.jangada.engine.collect.KeyPartitioner;
import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.task.JobContractException;
import dev.jangada.engine.task.ReduceTask;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.KeyText;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.ShuffleSpec;
import java.io.IOException;

/**
 * Calls a user partitioner again in the reduce task and checks that each key belongs to this partition. An unstable
 * partitioner, such as one that uses the hash code of an array, would otherwise split equal keys silently.
 */
final class PartitionCheck extends RecordCursor {

    private final RecordCursor source;
    private final ShuffleSpec spec;
    private final KeyPartitioner partitioner;
    private final int partition;

    private PartitionCheck(RecordCursor source, ShuffleSpec spec, ReduceTask task) {
        this.source = source;
        this.spec = spec;
        this.partitioner = KeyPartitioner.of(spec, task.partitions(), KeyRanges.NONE);
        this.partition = task.partition();
    }

    /** Wraps a cursor in the check if the shuffle has a user partitioner and several partitions. */
    static RecordCursor of(RecordCursor source, ShuffleSpec spec, ReduceTask task) {
        return spec.partitioning() instanceof Partitioning.ByFunction && task.partitions() > 1
                ? new PartitionCheck(source, spec, task)
                : source;
    }

    @Override
    public boolean advance() throws IOException, TaskException {
        if (!source.advance()) {
            return false;
        }
        copyPositionFrom(source);
        if (!isRepeated) {
            int now = partitioner.partition(bytes, keyOffset, keyLength);
            if (now != partition) {
                throw new JobContractException("the partitioner gives partition " + now + " for key "
                        + KeyText.of(spec.keyType(), bytes, keyOffset, keyLength) + ", and gave " + partition
                        + " in the map task: the partition must depend only on the content of the key, not on"
                        + " the hashCode() of an array or an enum, on random numbers or on earlier calls");
            }
        }
        return true;
    }
}
