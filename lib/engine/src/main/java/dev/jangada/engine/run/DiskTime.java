package dev.jangada.engine.run;

/** Adds up the time that each thread spends in writes to the local disk. It reveals a worker with a slow disk. */
public final class DiskTime {
    private static final ThreadLocal<long[]> NANOS = ThreadLocal.withInitial(() -> new long[1]);

    private DiskTime() {}

    /** Adds the time since {@code beginNanos}, a value of {@link System#nanoTime}, to the calling thread's total. */
    public static void addSince(long beginNanos) {
        NANOS.get()[0] += System.nanoTime() - beginNanos;
    }

    /** Returns the calling thread's total, in nanoseconds. */
    public static long nanos() {
        return NANOS.get()[0];
    }
}
