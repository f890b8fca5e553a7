package dev.jangada.planner.transform;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.Collector;
import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;

/**
 * Keeps a random sample that is the same in every run. A record is chosen by a hash of the seed, its encoding and its
 * offset in the input, so the sample does not depend on splits, tasks or file names. Owned by the task's thread.
 */
public final class Sampler implements Transform.Parameterized {

    private static final int FRACTION_BITS = 53;

    private final Type<Object> type;
    private final double fraction;
    private final long seed;
    private final ByteSink encoded = new ByteSink(64);

    public Sampler(Type<Object> type, double fraction, long seed) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new JobDefinitionException("sample(" + fraction + ", ...): the fraction must be from 0 to 1");
        }
        this.type = type;
        this.fraction = fraction;
        this.seed = seed;
    }

    @Override
    public String parameters() {
        return Double.toHexString(fraction) + " " + seed;
    }

    @Override
    public void map(Object record, Collector<Object> out) {
        encoded.clear();
        type.encode(record, encoded);
        long offset = out.context().hasLocation() ? out.context().offset() : 0;
        long hash = mix(mix(mix(seed) + offset) + KeyBytes.hash(encoded.bytes(), 0, encoded.length()));
        if (Math.scalb((double) (hash >>> (Long.SIZE - FRACTION_BITS)), -FRACTION_BITS) < fraction) {
            out.emit(record);
        }
    }

    /** The output function of SplitMix64 (Steele, Lea and Flood, "Fast splittable pseudorandom number generators", 2014). */
    private static long mix(long value) {
        long mixed = value + 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}
