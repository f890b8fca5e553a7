package dev.jangada.engine.split;

import dev.jangada.engine.source.Probe;
import dev.jangada.engine.source.SourceInput;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.KeyText;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.Transform;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Estimates the size and skew of a shuffle by counting the pairs of a sample. */
final class ShuffleSampler implements MapSampler.Selection, Probe.Visitor {
    private static final int PAIRS_PER_PROBE = 2000;

    /** Longer keys are not counted individually. They are rarely frequent. */
    private static final int MAX_KEY_BYTES = 1024;
    /** Sampling gives up after this time, because user functions can be slow. */
    private static final long TIMEOUT_NANOS = 5_000_000_000L;

    private final ShuffleSpec spec;
    /** The counts by grouping key. The array behind each buffer holds the complete first key of the group. */
    private final Map<ByteBuffer, Count> groups = new HashMap<>();

    private final Count all = new Count();
    private final Count bytes = new Count();

    private final PhysicalStep plan;
    private final TaskEnvironment environment;
    private final long startNanos = System.nanoTime();

    /** The bytes that were read of the current input. */
    private long read;

    /** The limits of the current probe. */
    private long probeBytes;

    private int pairsLeft;

    private ShuffleSampler(PhysicalStep plan, TaskEnvironment environment) {
        this.spec = plan.shuffle().orElseThrow().spec();
        this.plan = plan;
        this.environment = environment;
    }

    /**
     * Returns an estimate, or empty if the shuffle is combined, cannot be sampled reliably, or takes too long to
     * sample.
     */
    static Optional<ShuffleEstimate> sample(PhysicalStep plan, List<SourceInput> inputs, TaskEnvironment environment)
            throws IOException, TaskException {
        boolean isSentAsItIs =
                plan.shuffle().filter(each -> !each.combinesOnMapSide()).isPresent();
        if (!isSentAsItIs
                || !plan.mergedSteps().isEmpty()
                || !plan.broadcastSteps().isEmpty()
                || !plan.graph().traits().allowsExtraCalls()) {
            return Optional.empty();
        }
        if (plan.branches().stream().anyMatch(branch -> Transform.anyUserDefined(branch.transforms()))) {
            return Optional.empty(); // A preview must not trigger the side effects of an operator.
        }
        ShuffleSampler pairs = new ShuffleSampler(plan, environment);
        for (SourceInput input : inputs) {
            if (!input.isSampleRepresentative()) {
                return Optional.empty();
            }
            pairs.read = 0;
            input.sample(1, pairs);
            if (pairs.isDone()) {
                return Optional.empty();
            }
            pairs.extrapolate((double) input.bytes() / Math.max(1, pairs.read));
        }
        return pairs.estimate();
    }

    @Override
    public long visit(Probe probe, Probe.Opener opener) throws IOException, TaskException {
        probeBytes = Math.min(probe.bytes(), Probe.MAX_BYTES);
        pairsLeft = PAIRS_PER_PROBE;
        long probed = MapSampler.run(plan, probe, opener, this, environment);
        read += probed;
        return probed;
    }

    @Override
    public boolean isDone() {
        return System.nanoTime() - startNanos > TIMEOUT_NANOS;
    }

    @Override
    public boolean wantsMore(long bytesRead) {
        return pairsLeft > 0 && bytesRead < probeBytes;
    }

    /** A count for the sample of the current input, and the extrapolated total for the earlier inputs. */
    private static final class Count {
        private long sampled;
        private double estimated;

        private void extrapolate(double times) {
            estimated += times * sampled;
            sampled = 0;
        }
    }

    /** Finishes an input that is {@code times} as large as its sample. */
    private void extrapolate(double times) {
        all.extrapolate(times);
        bytes.extrapolate(times);
        groups.values().forEach(group -> group.extrapolate(times));
    }

    /** Returns the estimate for all inputs, or empty if the sample had no pairs. */
    private Optional<ShuffleEstimate> estimate() {
        return groups.entrySet().stream()
                .max(Comparator.comparingDouble(group -> group.getValue().estimated))
                .map(common -> {
                    byte[] key = common.getKey().array();
                    return new ShuffleEstimate(
                            (long) bytes.estimated,
                            KeyText.of(spec.keyType(), key, 0, key.length),
                            common.getValue().estimated / all.estimated);
                });
    }

    @Override
    public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength) {
        if (pairsLeft == 0) {
            return;
        }
        pairsLeft--;
        all.sampled++;
        bytes.sampled += keyLength + valueLength;
        if (keyLength <= MAX_KEY_BYTES) {
            int length = spec.secondarySort()
                    .map(ordered -> ordered.groupLength(key, keyOffset, keyLength))
                    .orElse(keyLength);
            byte[] whole = Arrays.copyOfRange(key, keyOffset, keyOffset + keyLength);
            groups.computeIfAbsent(ByteBuffer.wrap(whole, 0, length), absent -> new Count()).sampled++;
        }
    }

    @Override
    public void addLong(byte[] key, int keyOffset, int keyLength, long value) {
        add(key, keyOffset, keyLength, key, 0, Long.BYTES);
    }
}
