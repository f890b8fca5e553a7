package dev.jangada.engine.collect;

import dev.jangada.engine.run.KeyComparator;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RecordRange;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.run.SegmentReader;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes the spill files of an attempt and merges them into one run file. Equal keys keep the order of their spills.
 * Owned by one thread.
 */
public final class Spills {

    /** Maximum number of runs in one merge. More runs need several passes. */
    public static final int MERGE_WIDTH = 64;

    /** Names the spills, because one attempt may have several sets of them in its directory. */
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final Path directory;
    private final int partitions;
    private final Combiner combiner;
    private final CounterTally tally;
    private final KeyComparator comparator;
    private final List<RunFile> runs = new ArrayList<>();
    private boolean isSorted = true;

    /** Creates an empty set of spills in the attempt's work directory. */
    public Spills(Path directory, int partitions, Combiner combiner, CounterTally tally) {
        this(directory, partitions, combiner, tally, KeyComparator.BYTES);
    }

    /** Creates an empty set of spills whose keys are in the order of a comparator. */
    public Spills(Path directory, int partitions, Combiner combiner, CounterTally tally, KeyComparator comparator) {
        this.comparator = comparator;
        this.directory = directory;
        this.partitions = partitions;
        this.combiner = combiner;
        this.tally = tally;
    }

    /** Creates an empty set of spills that are not sorted, and therefore are neither compressed nor merged. */
    static Spills unsorted(Path directory, int partitions, CounterTally tally) {
        Spills spills = new Spills(directory, partitions, Combiners.none(CancellationCheck.NEVER), tally);
        spills.isSorted = false;
        return spills;
    }

    /** Returns the pieces of a partition in the spills, the oldest first. Their sizes are not known. */
    List<RecordRange> ranges(int partition) {
        return runs.stream()
                .filter(run -> run.extent(partition).length() > 0)
                .map(run -> new RecordRange(0, 0, () -> SegmentReader.ofPartition(run, partition)))
                .toList();
    }

    CounterTally tally() {
        return tally;
    }

    /** Writes the content of a spill or of a final run file. */
    @FunctionalInterface
    public interface RunContent {
        /** Appends the records of every partition and ends each partition. */
        void fill(RunWriter out) throws IOException, TaskException;
    }

    Combiner combiner() {
        return combiner;
    }

    KeyComparator comparator() {
        return comparator;
    }

    /** Returns whether no spill exists. */
    public boolean isEmpty() {
        return runs.isEmpty();
    }

    /** Writes a spill. */
    public void add(RunContent content) throws IOException, TaskException {
        runs.add(write(nextSpill(), content));
    }

    /** Writes a run file at {@code target} without registering it as a spill. */
    public RunFile write(Path target, RunContent content) throws IOException, TaskException {
        return write(target, partitions, content);
    }

    /** Does the same for a file with another number of partitions than the spills. */
    RunFile write(Path target, int count, RunContent content) throws IOException, TaskException {
        try (RunWriter out = isSorted ? RunWriter.ofSorted(target, count) : new RunWriter(target, count)) {
            content.fill(out);
            RunFile run = out.finish();
            tally.add(Counter.SPILLED_RECORDS, run.records());
            tally.add(Counter.SPILLED_BYTES, run.bytes());
            return run;
        }
    }

    private Path nextSpill() {
        return directory.resolve("spill-" + NUMBERS.getAndIncrement() + ".run");
    }

    /**
     * Returns how many runs to merge next. Intermediate merges rewrite their data, so they take only as many runs as
     * necessary for the final merge to fit.
     *
     * @param passed the number of runs that this pass has already produced or skipped
     * @param left the number of runs that this pass has not reached
     */
    public static int nextMerge(int passed, int left) {
        int tooMany = Math.max(0, passed + left - MERGE_WIDTH);
        return Math.min(Math.min(MERGE_WIDTH, left), tooMany + 1);
    }

    /**
     * Merges all spills into one run file and deletes them. There must be at least one spill. The last merge uses
     * {@code last}.
     */
    public RunFile mergeInto(Path target, Combiner last) throws IOException, TaskException {
        while (runs.size() > MERGE_WIDTH) {
            for (int at = 0; at < runs.size(); at++) {
                List<RunFile> next = runs.subList(at, at + nextMerge(at, runs.size() - at));
                if (next.size() > 1) {
                    RunFile merged = merge(next, nextSpill(), combiner);
                    next.clear();
                    runs.add(at, merged);
                }
            }
        }
        if (runs.size() == 1) {
            return RunFile.move(runs.remove(0), target);
        }
        RunFile merged = merge(runs, target, last);
        runs.clear();
        return merged;
    }

    /** Merges all spills into one, and returns its first partition. {@link #discard} deletes it. */
    RecordCursor merged() throws IOException, TaskException {
        RunFile merged = mergeInto(nextSpill(), combiner);
        runs.add(merged);
        return SegmentReader.ofPartition(merged, 0);
    }

    private RunFile merge(List<RunFile> some, Path target, Combiner chosen) throws IOException, TaskException {
        RunFile merged = write(target, out -> {
            for (int partition = 0; partition < partitions; partition++) {
                mergePartition(some, partition, out, chosen);
                out.endPartition();
            }
        });
        for (RunFile run : some) {
            Files.delete(run.path());
        }
        return merged;
    }

    private void mergePartition(List<RunFile> some, int partition, RunWriter out, Combiner chosen)
            throws IOException, TaskException {
        List<SegmentReader> readers = new ArrayList<>();
        try {
            for (RunFile run : some) {
                if (run.extent(partition).length() > 0) {
                    readers.add(SegmentReader.ofPartition(run, partition));
                }
            }
            chosen.copy(comparator.merge(readers), out);
        } finally {
            SegmentReader.closeAll(readers);
        }
    }

    /** Deletes the remaining spills. */
    public void discard() throws IOException {
        for (RunFile run : runs) {
            Files.deleteIfExists(run.path());
        }
        runs.clear();
    }
}
