import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.staged.StagePlan;
import dev.jangada.api.staged.StagePlanning;
import dev.jangada.api.staged.StageTask;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the exact median of whole numbers, one on each line, without sorting or shuffling them. Of two middle numbers, it
 * takes the lower. Each round counts the numbers in 256 buckets, and the next round looks only at the median's bucket.
 */
public class Median implements JobDefinition {
    private static final int BUCKETS = 256;
    private static final int NUMBERS = StagedOperator.resultOfInput(0);

    @Override
    public void define(JobBuilder job) {
        job.runStages(new Search(), List.of(job.readText().map(Utf8::of)), Type.LONG).writeText();
    }

    /** A stage. The median is between low and high, and has this rank among those numbers. It is -1 while unknown. */
    record Round(int number, int tasks, long low, long high, long rank) {
        static Round decode(byte[] bytes) {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            return new Round(in.getInt(), in.getInt(), in.getLong(), in.getLong(), in.getLong());
        }

        byte[] encode() {
            ByteBuffer out = ByteBuffer.allocate(32).putInt(number).putInt(tasks);
            return out.putLong(low).putLong(high).putLong(rank).array();
        }

        int bucket(long value) {
            return (int) Long.divideUnsigned(value - low, Long.divideUnsigned(high - low, BUCKETS) + 1);
        }
    }

    /** The number of values in each bucket, with their minimum and maximum. */
    static final class Histogram {
        final long[] count = new long[BUCKETS];
        final long[] min = new long[BUCKETS];
        final long[] max = new long[BUCKETS];

        void add(int bucket, long values, long least, long most) {
            min[bucket] = count[bucket] == 0 ? least : Math.min(min[bucket], least);
            max[bucket] = count[bucket] == 0 ? most : Math.max(max[bucket], most);
            count[bucket] += values;
        }
    }

    static final class Search implements StagedOperator {
        /** Runs once before each stage. It reads what the last round has counted, and narrows the range. */
        @Override
        public byte[] plan(byte[] state, StagePlanning planning) throws Exception {
            if (state.length == 0) {
                return new Round(0, planning.parts(NUMBERS), Long.MIN_VALUE, Long.MAX_VALUE, -1).encode();
            }
            Round last = Round.decode(state);
            Histogram all = new Histogram();
            planning.readPartition(last.number(), 0, block -> {
                ByteBuffer in = ByteBuffer.wrap(block.toByteArray());
                all.add(in.getInt(), in.getLong(), in.getLong(), in.getLong());
            });
            long total = Arrays.stream(all.count).sum();
            if (total == 0) {
                return new Round(last.number() + 1, 1, 0, 0, -1).encode();
            }
            long rank = last.rank() < 0 ? (total - 1) / 2 : last.rank();
            int bucket = 0;
            while (rank >= all.count[bucket]) {
                rank -= all.count[bucket++];
            }
            return new Round(last.number() + 1, last.tasks(), all.min[bucket], all.max[bucket], rank).encode();
        }

        /** Runs wherever a task runs. It turns the plan into code. */
        @Override
        public StagePlan stage(byte[] plan) {
            Round round = Round.decode(plan);
            if (round.low() == round.high()) {
                return StagePlan.of("report", 1, task -> {
                    if (round.rank() >= 0) { // An empty input has no median.
                        task.emit(round.low());
                    }
                });
            }
            return StagePlan.of("count", round.tasks(), task -> count(round, task))
                    .writing(1)
                    .passing(plan);
        }

        /** Counts one part of the numbers, and writes a block for each bucket that has any. */
        private static void count(Round round, StageTask task) throws Exception {
            Histogram own = new Histogram();
            task.read(NUMBERS, task.index(), 0, 1, line -> {
                long value = Long.parseLong(line.toString());
                if (value >= round.low() && value <= round.high()) {
                    own.add(round.bucket(value), 1, value, value);
                }
            });
            for (int i = 0; i < BUCKETS; i++) {
                if (own.count[i] > 0) {
                    ByteBuffer block = ByteBuffer.allocate(28).putInt(i).putLong(own.count[i]);
                    task.write(0, Utf8.wrap(block.putLong(own.min[i]).putLong(own.max[i]).array()));
                }
            }
        }
    }
}
