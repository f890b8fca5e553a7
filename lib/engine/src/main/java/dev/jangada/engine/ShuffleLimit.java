package dev.jangada.engine;

import dev.jangada.engine.collect.ShuffleMeasure;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.Shuffle;
import java.util.Optional;

/**
 * Cancels a {@link SequentialJob} once a task writes a shuffle that several reduce tasks should share. Owned by one
 * thread.
 */
public final class ShuffleLimit {

    private final long maxBytes;
    private boolean isExceeded;

    /** Creates a limit on the {@linkplain ShuffleMeasure measured size} of a task's output. */
    public ShuffleLimit(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns whether this limit has cancelled the job. No output part has been written in that case. */
    public boolean isExceeded() {
        return isExceeded;
    }

    /**
     * Returns the environment for a task that writes {@code shuffle}. Without a combiner, the task can be stopped
     * early.
     */
    TaskEnvironment watch(Optional<Shuffle> shuffle, TaskEnvironment environment) {
        if (shuffle.isEmpty() || shuffle.get().combinesOnMapSide()) {
            return environment;
        }
        return environment.cancelledBy(new CancellationCheck() {
            @Override
            public void check() throws TaskCancelledException {
                environment.cancellation().check();
            }

            @Override
            public void check(long emittedBytes) throws TaskCancelledException {
                check();
                enforce(shuffle, emittedBytes);
            }
        });
    }

    void enforce(Optional<Shuffle> shuffle, long bytes) throws TaskCancelledException {
        if (bytes > maxBytes && shuffle.orElseThrow().spec().partitioning() instanceof Partitioning.ByHash) {
            isExceeded = true;
            throw new TaskCancelledException("a shuffle has more than " + maxBytes + " bytes");
        }
    }
}
