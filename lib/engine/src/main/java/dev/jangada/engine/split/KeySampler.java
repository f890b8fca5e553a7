package dev.jangada.engine.split;

import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.planner.PhysicalStep;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Chooses the bounds of a range partitioning from a sample of the map output keys. */
final class KeySampler implements PairEmitter.PairConsumer {

    /** Bounds are truncated to this length, because they are stored in the job's replicated state. */
    static final int MAX_BOUND_BYTES = 256;

    private final List<byte[]> keys = new ArrayList<>();

    private KeySampler() {}

    /** Returns ranges that divide the sampled keys about evenly among the partitions. */
    static KeyRanges sample(PhysicalStep plan, List<Split> probes, int partitions, TaskEnvironment environment)
            throws IOException, TaskException {
        KeySampler sampler = new KeySampler();
        for (Split probe : probes) {
            MapSampler.run(plan, probe, sampler, environment);
        }
        List<byte[]> keys = sampler.keys;
        keys.sort(Arrays::compareUnsigned);
        List<byte[]> bounds = new ArrayList<>();
        for (int i = 1; i < partitions; i++) {
            bounds.add(keys.isEmpty() ? new byte[0] : keys.get((int) ((long) i * keys.size() / partitions)));
        }
        return KeyRanges.between(bounds);
    }

    @Override
    public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
        addLong(key, keyOffset, keyLength, 0);
    }

    @Override
    public void addLong(byte[] key, int keyOffset, int keyLength, long value) {
        keys.add(Arrays.copyOfRange(key, keyOffset, keyOffset + Math.min(keyLength, MAX_BOUND_BYTES)));
    }
}
