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
 * Computes the results of jobs: real records from input to output, and what one process would have computed of them.
 */
public final class DataPlane {
    private static final int WORDS = 5;
    private static final int MIN_RECORDS = 2;
    private static final int MORE_RECORDS = 6;
    private static final int RANDOM_KEYS = 7;

    private DataPlane() {}

    /** A record. */
    public record Pair(int key, long value) implements Comparable<Pair> {
        private static final Comparator<Pair> ORDER =
                Comparator.comparingInt(Pair::key).thenComparingLong(Pair::value);

        @Override
        public int compareTo(Pair other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * A map's output: for each partition its records, and their checksum.
     *
     * @param segments records by partition
     * @param checksums of each as it was written
     */
    public record RunFile(List<List<Pair>> segments, List<Long> checksums) {
        static RunFile of(List<List<Pair>> segments) {
            return new RunFile(
                    segments, segments.stream().map(DataPlane::checksum).toList());
        }

        /** The same with a bit flipped in each segment. */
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

    /** How many records the input of a job has for user code, without one that may be skipped. */
    public static long records(SimJobPlan job) {
        long sum = 0;
        for (int split = 0; split < job.maps(); split++) {
            sum += recordsOf(job, split, isPoisoned(job, split));
        }
        return sum;
    }

    /** Whether user code throws at the first record of this split. */
    public static boolean isPoisoned(SimJobPlan job, int split) {
        return job.kind() == SimJobPlan.Kind.POISONED && split == job.maps() - 1;
    }

    /** How many records one split has for user code; the first may be left out. */
    public static long recordsOf(SimJobPlan job, int split, boolean isFirstSkipped) {
        return records(job, split) - (isFirstSkipped ? 1L : 0L);
    }

    /** What a map makes of its split; {@code random} is of the attempt alone. */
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

    /** A map's output, combined where the job has a combiner, partitioned and sorted. */
    public static RunFile runFile(SimJobPlan job, List<Pair> mapped) {
        List<Pair> records = job.kind() == SimJobPlan.Kind.COUNT ? sums(mapped) : mapped;
        int partitions = Math.max(1, job.reduces()); // what maps leave to a next step is read whole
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

    /** What a reduce makes of its partition. */
    public static List<Pair> reduce(SimJobPlan job, List<Pair> records) {
        List<Pair> sorted = new ArrayList<>(records);
        sorted.sort(null);
        return switch (job.kind()) {
            case COUNT, POISONED, HOPELESS -> sums(sorted);
            case COLLECT, MAP_ONLY -> sorted;
            case SHUFFLE -> {
                List<Pair> ids = new ArrayList<>();
                sorted.forEach(record -> ids.add(new Pair(0, record.value())));
                yield ids;
            }
        };
    }

    /** What a map of a later step makes of records of a result. */
    public static List<Pair> mapAgain(SimJobPlan job, List<Pair> records, SplittableRandom random) {
        boolean isDealt = job.kind() == SimJobPlan.Kind.SHUFFLE;
        List<Pair> out = new ArrayList<>();
        for (Pair record : records) {
            out.add(new Pair(isDealt ? random.nextInt(RANDOM_KEYS) : (record.key() + 1) % WORDS, record.value()));
        }
        return out;
    }

    /**
     * Holds what one process would have computed.
     *
     * @param output the whole output, sorted
     * @param read how many records later steps have read of results
     */
    public record Reference(List<Pair> output, long read) {}

    /** The results of all steps, one after the other. */
    public static Reference reference(SimJobPlan job) {
        List<Pair> all = new ArrayList<>();
        SplittableRandom any = new SplittableRandom(1);
        for (int split = 0; split < job.maps(); split++) {
            all.addAll(map(job, split, isPoisoned(job, split), any));
        }
        List<Pair> first = job.reduces() == 0 ? all : reduce(job, all);
        List<Pair> last = first;
        long read = 0;
        for (int step = 2; step <= job.steps(); step++) {
            List<Pair> records = new ArrayList<>(last);
            if (step == job.steps() && job.keepsFirst()) {
                records.addAll(first);
            }
            read += records.size();
            List<Pair> mapped = job.hasMaps(step) ? mapAgain(job, records, any) : records;
            last = job.reduces() == 0 ? mapped : reduce(job, mapped);
        }
        List<Pair> out = new ArrayList<>(last);
        out.sort(null);
        return new Reference(out, read);
    }
}
