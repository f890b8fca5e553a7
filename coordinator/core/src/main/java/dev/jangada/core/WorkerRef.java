package dev.jangada.core;

/**
 * A worker id and an epoch. Epochs start at 1 and increase when the worker returns after being fenced, or without its
 * outputs.
 *
 * <p>Together with an attempt id, this is the fencing token on every write of a worker.
 */
public record WorkerRef(WorkerId worker, long epoch) implements Comparable<WorkerRef> {
    @Override
    public int compareTo(WorkerRef other) {
        int byWorker = worker.compareTo(other.worker);
        return byWorker != 0 ? byWorker : Long.compare(epoch, other.epoch);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof WorkerRef ref && epoch == ref.epoch && worker.equals(ref.worker);
    }

    @Override
    public int hashCode() {
        return 31 * worker.hashCode() + Long.hashCode(epoch);
    }

    @Override
    public String toString() {
        return worker + "@" + epoch;
    }
}
