package dev.jangada.engine.split;

import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.source.Probe;
import dev.jangada.engine.source.SourceInput;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.PhysicalStep;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * Chooses the bounds of a range partitioning from a sample of the map output keys. The result depends only on the step
 * and its input. Owned by one thread.
 */
final class KeySampler implements Probe.Visitor {
    /** Bounds are truncated to this length, because they are stored in the job's replicated state. */
    static final int MAX_BOUND_BYTES = 256;

    /** All bounds together must stay below the 4 MiB that a plan may send to its tasks. */
    private static final int MAX_ENCODED_BYTES = 7 << 19;

    private static final int MIN_KEYS = 64_000;

    /** Bounds the memory if a single probe stands for the whole input. */
    private static final int MAX_KEYS_PER_PROBE = 250_000;

    /** A large sample is summarized by this many quantiles for each partition, which bounds its memory. */
    private static final int QUANTILES_PER_PARTITION = 12;

    /** Records are passed over later if few of them produce a pair. */
    private static final int FILTERED_RECORDS = 2000;

    private final PhysicalStep plan;
    private final int partitions;
    private final TaskEnvironment environment;
    private final int keyBytes;

    /** The sequence of this class is specified, so every JVM takes the same sample. */
    private final Random random = new Random(1);

    private final WeightedKeys keys = new WeightedKeys(random);

    private KeySampler(PhysicalStep plan, int partitions, TaskEnvironment environment) {
        this.plan = plan;
        this.partitions = partitions;
        this.environment = environment;
        this.keyBytes = Math.max(1, Math.min(MAX_BOUND_BYTES, MAX_ENCODED_BYTES / partitions - Long.BYTES));
    }

    /** Returns ranges that divide the pairs of the inputs about evenly among the partitions. */
    static KeyRanges sample(PhysicalStep plan, List<SourceInput> inputs, int partitions, TaskEnvironment environment)
            throws IOException, TaskException {
        KeySampler sampler = new KeySampler(plan, partitions, environment);
        for (SourceInput input : inputs) {
            input.sample(partitions, sampler);
        }
        return sampler.keys.ranges(partitions);
    }

    @Override
    public long visit(Probe probe, Probe.Opener opener) throws IOException, TaskException {
        ProbeKeys found = new ProbeKeys(probe);
        long read = MapSampler.run(plan, probe, opener, found, environment);
        double unread = found.hasEnough ? Math.max(1, (double) probe.split().bytes() / read) : 1;
        keys.addAll(found.kept, probe.weight() * unread);
        int quantiles = Math.max(MIN_KEYS, QUANTILES_PER_PARTITION * partitions);
        if (keys.size() > 2 * quantiles) {
            keys.sort();
            keys.shrinkTo(quantiles);
        }
        return read;
    }

    /**
     * The keys of one probe. The number of its records is unknown, so the gaps between the chosen records grow with the
     * number that were read, and so do their weights.
     */
    private final class ProbeKeys implements MapSampler.Selection {
        private final WeightedKeys kept = new WeightedKeys(random);
        private final long wantedBytes;
        private final double wantedRecords;
        private final int wantedKeys;
        private long records;
        private long pairs;
        private long nextRecord;
        private int meanGap = 1;
        private boolean hasEnough;

        ProbeKeys(Probe probe) {
            this.wantedBytes = probe.bytes();
            this.wantedRecords = probe.share() * Probe.KEYS_PER_PARTITION * partitions;
            this.wantedKeys = 1 + (int) Math.min(MAX_KEYS_PER_PROBE, Math.max(wantedRecords, probe.share() * MIN_KEYS));
        }

        @Override
        public boolean wantsMore(long bytesRead) {
            hasEnough = bytesRead >= wantedBytes && (records >= wantedRecords || bytesRead >= Probe.MAX_BYTES);
            return !hasEnough;
        }

        @Override
        public boolean takesRecord() {
            if (records++ < nextRecord) {
                return false;
            }
            meanGap = 1
                    + (int) Math.min(
                            Integer.MAX_VALUE / 4,
                            records / (wantedKeys + (pairs < wantedKeys ? FILTERED_RECORDS : 0)));
            nextRecord = records + random.nextInt(2 * meanGap - 1);
            return true;
        }

        @Override
        public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
            addLong(key, keyOffset, keyLength, 0);
        }

        @Override
        public void addLong(byte[] key, int keyOffset, int keyLength, long value) {
            pairs++;
            kept.add(Arrays.copyOfRange(key, keyOffset, keyOffset + Math.min(keyLength, keyBytes)), meanGap);
            if (kept.size() > 2 * wantedKeys) {
                kept.shrinkTo(wantedKeys);
            }
        }
    }
}
