package dev.jangada.sql.physical;

import dev.jangada.sql.table.Table;

/**
 * Turns sizes into numbers of tasks. Sizes count the values in memory, and never the bytes of an intermediate file.
 *
 * @param memoryBytes the memory of a task
 * @param broadcastBytes the largest side of a join that is copied by choice
 * @param parallelism the number of tasks that keeps the cluster busy
 * @param fixedBuckets the submitter's number of buckets, or 0
 * @param fixedSplitBytes the submitter's split size, or 0
 */
public record Sizing(long memoryBytes, long broadcastBytes, int parallelism, int fixedBuckets, long fixedSplitBytes) {
    /** Each bucket is a file in each task, which costs about 1.5 ms. */
    private static final int MAX_BUCKETS = 1_024;

    private static final int MAX_SPLITS = 8_192;

    /** A smaller task spends most of its time on starting DuckDB and on its broadcast inputs. */
    private static final long MIN_TASK_BYTES = 32 << 20;

    /** Comparing fewer pairs of rows takes less time than the two steps that spread them. */
    private static final long MIN_TASK_PAIRS = 50_000_000;

    /** Hash tables and sorts take several times the size of their values. */
    private static final int MEMORY_PER_BYTE = 8;

    /**
     * Returns a number of buckets. Of any two results, the smaller divides the larger, so that tasks can read whole
     * buckets of both.
     */
    int buckets(long bytes) {
        long wanted = Math.max(
                1 + bytes / (memoryBytes / MEMORY_PER_BYTE), Math.min(parallelism / 2, bytes / MIN_TASK_BYTES));
        return fixedBuckets > 0 ? fixedBuckets : Integer.highestOneBit(2 * (int) Math.min(MAX_BUCKETS, wanted) - 1);
    }

    /** Returns the number of tasks for a join that compares each of some rows with all of their partners. */
    int tasksForPairs(long rows, long partners) {
        long wanted = (long) ((double) rows * partners / MIN_TASK_PAIRS);
        return fixedBuckets > 0 ? fixedBuckets : (int) Math.min(parallelism / 2, wanted);
    }

    /** Returns the size of the splits of a table. */
    public long splitBytes(Table table) {
        long bytes = table.size().bytes();
        long splits = Math.max(1 + bytes / (memoryBytes / 2), Math.min(parallelism / 2, 2 * bytes / MIN_TASK_BYTES));
        return fixedSplitBytes > 0 ? fixedSplitBytes : 1 + bytes / Math.min(MAX_SPLITS, splits);
    }

    /**
     * Returns the number of tasks that scan a table. It is 1 only if that is certain: the engine limits the files of a
     * split.
     */
    int splits(Table table) {
        return (int) Math.min(MAX_SPLITS, 1 + table.size().bytes() / splitBytes(table) + table.pieces() / 1_000);
    }
}
