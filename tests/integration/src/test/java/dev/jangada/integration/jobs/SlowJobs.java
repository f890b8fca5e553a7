package dev.jangada.integration.jobs;

import dev.jangada.api.Counter;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/** Jobs that are slow for a known reason, which the console must reveal. */
@SuppressCheck(Check.HOST)
public final class SlowJobs {

    private SlowJobs() {}

    /**
     * Has four steps and a join. The second step waits for a slow service, which answers once the file {@code gate}
     * exists.
     */
    public static final class Orders implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            Path gate = Path.of(job.arguments().string("gate"));
            KeyedDataSet<Long, String> regions = job.generate(1)
                    .flatMap(task -> LongStream.range(0, 7).boxed().toList())
                    .keyBy(region -> region)
                    .mapValues(region -> "region-" + region);
            job.generate(4)
                    .flatMap(task -> LongStream.range(0, 5_000).boxed().toList())
                    .keyBy(order -> order % 400)
                    .sum()
                    .values()
                    .keyBy(total -> total % 100)
                    .mapGroups((customer, totals) -> askCreditService(customer, gate))
                    .values()
                    .keyBy(score -> score % 7)
                    .sum()
                    .join(regions)
                    .map((score, region) -> region + " " + score)
                    .writeText();
        }

        private static long askCreditService(long customer, Path gate) {
            while (!Files.exists(gate) && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(50_000_000);
            }
            return customer;
        }
    }

    /** Spends nearly all of its CPU time in one function. */
    public static final class Names implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.generate(4)
                    .flatMap(task -> LongStream.range(0, 150).boxed().toList())
                    .keyBy(customer -> normalize("Customer  <b>" + customer % 50))
                    .count()
                    .writeText();
        }

        private static String normalize(String name) {
            String normal = name;
            for (int i = 0; i < 10_000; i++) {
                normal = normal.replaceAll(" +", " ");
            }
            return normal;
        }
    }

    /**
     * A loop whose counter falls to 0 in the last iteration. The iteration {@code gateIteration} waits for the file
     * {@code gate}.
     */
    public static final class Countdown implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            long iterations = job.arguments().intValue("iterations");
            long waitsAt = iterations - job.arguments().intValue("gateIteration");
            Path gate = Path.of(job.arguments().string("gate"));
            Counter positive = job.counter("positive");
            job.generate(2)
                    .flatMap(task ->
                            LongStream.rangeClosed(1, iterations).boxed().toList())
                    .keyBy(start -> start)
                    .reduce(Long::max)
                    .iterate(
                            (int) iterations,
                            (values, iteration) -> values.mapGroups((start, group) -> {
                                long value = group.iterator().next() - 1;
                                while (start == iterations
                                        && value == waitsAt
                                        && !Files.exists(gate)
                                        && !Thread.currentThread().isInterrupted()) {
                                    LockSupport.parkNanos(50_000_000);
                                }
                                positive.add(value > 0 ? 1 : 0);
                                return value;
                            }))
                    .writeText();
        }
    }
}
