package dev.jangada.core;

/** The name of a worker. It stays the same across restarts; the epoch in {@link WorkerRef} distinguishes them. */
public record WorkerId(String value) implements Comparable<WorkerId> {
    public WorkerId {
        if (value.isEmpty() || value.length() > 100) {
            throw new IllegalArgumentException("a worker id must have 1 to 100 characters, but has " + value.length());
        }
    }

    @Override
    public int compareTo(WorkerId other) {
        return value.compareTo(other.value);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof WorkerId worker && value.equals(worker.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return value;
    }
}
