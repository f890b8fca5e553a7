package dev.jangada.simulator.model;

import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.schedule.SimJobPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * The map and reduce functions of the simulated jobs, which work on real records. It also computes each job's expected
 * output sequentially.
 */
public final class DataPlane {
    private static final int WORDS = 5;
    private static final int MIN_RECORDS = 2;
    private static final int MORE_RECORDS = 6;
    private static final int RANDOM_KEYS = 7;

    private DataPlane() {}

    /** A key-value record. */
    public record Pair(int key, long value) implements Comparable<Pair> {
        private static final Comparator<Pair> ORDER =
                Comparator.comparingInt(Pair::key).thenComparingLong(Pair::value);

        @Override
        public int compareTo(Pair other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * A partitioned task output.
     *
     * @param segments the records of each partition
     * @param checksums the checksum of each segment at the time it was written
     */
    public record RunFile(List<List<Pair>> segments, List<Long> checksums) {
        static RunFile of(List<List<Pair>> segments) {
            return new RunFile(
                    segments, segments.stream().map(DataPlane::checksum).toList());
        }

        /** Returns a copy with a bit flipped in each segment. */
        public RunFile corrupted() {
            List<List<Pair>> flipped = new ArrayList<>();
            for (List<Pair> segment : segments) {
                List<Pair> copy = new ArrayList<>(segment);
                if (copy.isEmpty()) {
                    copy.add(new Pair(0, 1));
                } else {
                    copy.set(0, new Pair(copy.get(0).key(), copy.get(0).value() ^ 1));
                }
                flipped.add(copy);
            }
            return new RunFile(flipped, checksums);
        }

        public boolean isIntact(int partition) {
            return checksum(segments.get(partition)) == checksums.get(partition);
        }
    }

    public static long checksum(List<Pair> records) {
        long sum = 17;
        for (Pair record : records) {
            sum = EventQueue.mix(sum ^ record.key()) + record.value();
        }
        return sum;
    }

    private static long record(SimJobPlan job, int split, int index) {
        return 1_000_000L * job.number() + 1_000L * split + index;
    }

    private static int records(SimJobPlan job, int split) {
        return MIN_RECORDS + (int) Math.floorMod(EventQueue.mix(record(job, split, 999)), (long) MORE_RECORDS);
    }

    /** Returns the number of input records that a successful job processes, excluding a skipped one. */
    public static long records(SimJobPlan job) {
        long sum = 0;
        for (int split = 0; split < job.maps(); split++) {
            sum += recordsOf(job, split, isPoisoned(job, split));
        }
        return sum;
    }

    /** Returns whether user code throws on the first record of this split. */
    public static boolean isPoisoned(SimJobPlan job, int split) {
        return job.kind() == SimJobPlan.Kind.POISONED && split == job.maps() - 1;
    }

    /** Returns the number of records that a map processes from one split. */
    public static long recordsOf(SimJobPlan job, int split, boolean isFirstSkipped) {
        return records(job, split) - (isFirstSkipped ? 1L : 0L);
    }

    /** Maps one split. {@code random} is specific to the attempt. */
    public static List<Pair> map(SimJobPlan job, int split, boolean isFirstSkipped, SplittableRandom random) {
        List<Pair> out = new ArrayList<>();
        for (int i = isFirstSkipped ? 1 : 0; i < records(job, split); i++) {
            long id = record(job, split, i);
            int word = (int) Math.floorMod(EventQueue.mix(id), (long) WORDS);
            switch (job.kind()) {
                case COUNT, POISONED, HOPELESS -> out.add(new Pair(word, 1));
                case COLLECT, MAP_ONLY -> out.add(new Pair(word, id));
                case SHUFFLE -> out.add(new Pair(random.nextInt(RANDOM_KEYS), id));
            }
        }
        return out;
    }

    /** Partitions and sorts a task's output, after combining it if the job has a combiner. */
    public static RunFile runFile(SimJobPlan job, List<Pair> mapped) {
        List<Pair> records = job.kind() == SimJobPlan.Kind.COUNT ? sums(mapped) : mapped;
        int partitions = Math.max(1, job.reduces()); // A map-only result has a single partition.
        List<List<Pair>> segments = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            segments.add(new ArrayList<>());
        }
        records.forEach(record -> segments.get(record.key() % partitions).add(record));
        segments.forEach(segment -> segment.sort(null));
        return RunFile.of(segments);
    }

    private static List<Pair> sums(List<Pair> records) {
        Map<Integer, Long> sums = new TreeMap<>();
        records.forEach(record -> sums.merge(record.key(), record.value(), Long::sum));
        List<Pair> out = new ArrayList<>();
        sums.forEach((key, sum) -> out.add(new Pair(key, sum)));
        return out;
    }

    /** Reduces one partition. */
    public static List<Pair> reduce(SimJobPlan job, List<Pair> records) {
        List<Pair> sorted = new ArrayList<>(records);
        sorted.sort(null);
        return switch (job.kind()) {
            case COUNT, POISONED, HOPELESS -> sums(sorted);
            case COLLECT, MAP_ONLY -> sorted;
            case SHUFFLE ->
                sorted.stream().map(record -> new Pair(0, record.value())).toList();
        };
    }

    /** Maps records of an earlier step's result. */
    public static List<Pair> mapAgain(SimJobPlan job, List<Pair> records, SplittableRandom random) {
        boolean isDealt = job.kind() == SimJobPlan.Kind.SHUFFLE;
        List<Pair> out = new ArrayList<>();
        for (Pair record : records) {
            out.add(new Pair(isDealt ? random.nextInt(RANDOM_KEYS) : (record.key() + 1) % WORDS, record.value()));
        }
        return out;
    }

    /**
     * The expected result of a job.
     *
     * @param output all output records, sorted
     * @param read the number of result records that later steps read
     * @param shuffled the number of records that enter the shuffle of each step
     */
    public record Reference(List<Pair> output, long read, List<Integer> shuffled) {}

    /** Computes the expected result by running all steps sequentially. */
    public static Reference reference(SimJobPlan job) {
        List<Pair> all = new ArrayList<>();
        SplittableRandom any = new SplittableRandom(1);
        for (int split = 0; split < job.maps(); split++) {
            all.addAll(map(job, split, isPoisoned(job, split), any));
        }
        List<Pair> first = job.reduces() == 0 ? all : reduce(job, all);
        List<Pair> last = first;
        long read = 0;
        List<Integer> shuffled = new ArrayList<>(List.of(all.size()));
        for (int step = 2; step <= job.steps(); step++) {
            List<Pair> records = new ArrayList<>(last);
            if (step == job.steps() && job.keepsFirst()) {
                records.addAll(first);
            }
            read += records.size();
            shuffled.add(records.size());
            List<Pair> mapped = job.hasMaps(step) ? mapAgain(job, records, any) : records;
            last = job.reduces() == 0 ? mapped : reduce(job, mapped);
        }
        List<Pair> out = new ArrayList<>(last);
        out.sort(null);
        return new Reference(out, read, shuffled);
    }
}
