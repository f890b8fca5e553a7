import dev.jangada.api.*;
import dev.jangada.api.function.*;
import dev.jangada.api.type.Type;
import java.util.*;

/** Gets values and functions to its operators in many ways. */
public class Wiring implements JobDefinition {
    record Shift(long by) implements MapFunction<Long, Long> {
        @Override
        public Long map(Long n) {
            return n + by * 2;
        }
    }

    static final class Batches implements Operator<Long, Long> {
        private Collector<Long> out;

        @Override
        public void open(TaskContext context, Collector<Long> next) {
            out = next;
        }

        @Override
        public void accept(Long n) {
            out.emit(n * 3 + 1);
        }
    }

    private long offset = 4;

    static DataSet<Long> scale(DataSet<Long> numbers, long factor) {
        return numbers.map(n -> n * factor + 1);
    }

    long clip(long n) {
        return Math.min(n, 9000 + offset);
    }

    @Override
    public void define(JobBuilder job) {
        long early = job.arguments().longValue("early", 3);
        long late = job.arguments().longValue("late", 12);
        if (late < 0) {
            throw new IllegalArgumentException("late is " + late);
        }
        long chosen = early > 2 ? early + 5 : early - 1;
        List<Long> skipped = new ArrayList<>(List.of(7L, 14L));
        skipped.add(early * 7);
        long[] weights = {2, 5};
        MapFunction<Long, Long> twice = n -> n * 2 + 1;
        Step kept = n -> n + 6;
        offset = kept.apply(offset);

        DataSet<Long> numbers = job.readText().map(Long::parseLong).filter(n -> !skipped.contains(n));
        for (int i = 1; i < 3; i++) {
            int step = i * 4;
            numbers = numbers.map(n -> n + step + offset);
        }
        DataSet<Long> cached = scale(numbers, chosen)
                .map(twice)
                .map(new Shift(8))
                .map(kept::apply)
                .map(n -> n + weights[(int) (n % 2)])
                .cache();

        Broadcast<Long> largest = cached.broadcastReduce(0L, (a, b) -> Math.max(a, b));
        Broadcast<Long> smallest = cached.broadcastReduce(1L, (a, b) -> Math.min(a, b));
        KeyedDataSet<Long, Long> sums = scale(cached, 2)
                .map(twice)
                .map(new Shift(late))
                .transform(Type.LONG, Batches::new)
                .map(this::clip)
                .map(n -> n + largest.get() % 100 - smallest.get() % 7)
                .keyBy(n -> n % 7)
                .partitionBy((key, parts) -> (int) ((key + 1) % parts))
                .sortValuesBy(n -> n % 13 * 100000 + n)
                .mapGroups((key, values) -> values.iterator().next() + key * 10);
        sums.values()
                .join(job.of(List.of(0L, 1L, 2L, 3L)), n -> n % 4, n -> n)
                .filter((n, rest) -> n % 5 != 3)
                .map((n, rest) -> n * 10 + rest)
                .orderBy(by -> by.asc(n -> n % 1000).desc(n -> n))
                .limit(4)
                .map(n -> "n=" + (n - late))
                .writeText();
    }

    interface Step {
        Long apply(Long n);
    }
}
