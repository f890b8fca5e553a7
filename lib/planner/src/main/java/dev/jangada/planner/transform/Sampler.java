package dev.jangada.planner.transform;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.KeyBytes;
import java.nio.charset.StandardCharsets;

/**
 * Draws records independently, and in the same way in every run. A draw hashes the seed with something that identifies
 * one record whatever the splits and tasks are. Immutable.
 *
 * @param depth the number of earlier samples of the same records, whose draws must not be repeated
 */
public record Sampler(double fraction, long seed, int depth) {
    private static final int FRACTION_BITS = 53;

    /** Checks the fraction. */
    public Sampler {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new JobDefinitionException("sample(" + fraction + ", ...): the fraction must be from 0 to 1");
        }
    }

    String id() {
        return "sample " + Double.toHexString(fraction) + " " + seed;
    }

    /** What identifies a record, together with the number of earlier records that agree in it. */
    public enum Identity {
        /** The name of the input file and the offset in it. */
        FILE_LOCATION,
        /** The number of the generating task. */
        TASK,
        /** Nothing, because one task has all records. */
        NONE,
        /**
         * The encoding. The operator then receives pairs of an encoding and its number of copies, and emits encodings.
         */
        CONTENT
    }

    Operator<Object, Object> createOperator(Identity identity, Operator<Object, Object> next) {
        return identity != Identity.CONTENT
                ? new ByPosition(identity, next)
                : element -> {
                    Utf8 record = (Utf8) ((Pair) element).key();
                    long hash = hash(record);
                    for (long copy = (Long) ((Pair) element).value(); copy > 0; copy--) {
                        if (isDrawn(hash, copy)) {
                            next.accept(record);
                        }
                    }
                };
    }

    private boolean isDrawn(long identity, long ordinal) {
        long hash = mix(mix(mix(mix(seed) + depth) + identity) + ordinal);
        return Math.scalb((double) (hash >>> (Long.SIZE - FRACTION_BITS)), -FRACTION_BITS) < fraction;
    }

    private static long hash(Utf8 bytes) {
        return KeyBytes.hash(bytes.bytes(), bytes.offset(), bytes.length());
    }

    /**
     * The output function of SplitMix64 (Steele, Lea and Flood, "Fast splittable pseudorandom number generators",
     * 2014).
     */
    private static long mix(long value) {
        long mixed = value + 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }

    /** Relies on the records of one location being adjacent in one task. Owned by the task's thread. */
    private final class ByPosition implements Operator<Object, Object> {
        private final Identity identity;
        private final Operator<Object, Object> next;

        @SuppressWarnings("NullAway.Init") // Set by open.
        private TaskContext context;

        private String file = "";
        private long fileHash;
        private long location;
        private long ordinal;

        ByPosition(Identity identity, Operator<Object, Object> next) {
            this.identity = identity;
            this.next = next;
        }

        @Override
        public void open(TaskContext task, Collector<Object> out) {
            context = task;
        }

        @Override
        public void accept(Object record) throws Exception {
            if (identity == Identity.FILE_LOCATION && !file.equals(context.file())) {
                file = context.file();
                fileHash = mix(hash(Utf8.wrap(file.getBytes(StandardCharsets.UTF_8))));
            }
            long now = identity == Identity.NONE ? 0 : fileHash + context.offset();
            ordinal = now == location ? ordinal + 1 : 1;
            location = now;
            if (isDrawn(now, ordinal)) {
                next.accept(record);
            }
        }
    }
}
