package dev.jangada.engine.source;

import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;

/**
 * A part of the input that is read for a sample.
 *
 * @param split the input to read
 * @param weight how many times larger than the split the input is that it stands for
 * @param share its fraction of the sample of its input, from 0 to 1
 * @param bytes the size of the records after which reading may stop, or {@link #ALL}
 */
public record Probe(Split split, double weight, double share, long bytes) {
    /** Reads the split to its end. */
    public static final long ALL = Long.MAX_VALUE;

    /** With this many independent keys, the size of a partition has a standard deviation of 10%. */
    public static final int KEYS_PER_PARTITION = 100;

    /** The size at which a probe stops, even if it has too few records. */
    public static final long MAX_BYTES = 1 << 20;

    /** The number of places that are sampled for few partitions. */
    static final int MIN_PLACES = 64;

    /** Returns the number of places that divides a sorted input evenly. */
    static int places(int partitions) {
        return Math.max(MIN_PLACES, 4 * partitions);
    }

    /** Receives the probes of an input, in a fixed order and in the calling thread. */
    public interface Visitor {
        /** Reads a probe, and returns the size of the records that it has read. */
        long visit(Probe probe, Opener opener) throws IOException, TaskException;

        /** Returns whether further probes may be left out. */
        default boolean isDone() {
            return false;
        }
    }

    /** Opens the reader of a probe. The caller must close it. */
    @FunctionalInterface
    public interface Opener {
        RecordReader open(RecordSource source, TaskEnvironment environment, FailureLatch latch)
                throws IOException, TaskException;
    }

    /** Passes this probe to a visitor, which reads the split as a map task would. */
    long passTo(Visitor visitor) throws IOException, TaskException {
        return visitor.visit(this, (source, environment, latch) -> source.open(split, environment, latch));
    }
}
