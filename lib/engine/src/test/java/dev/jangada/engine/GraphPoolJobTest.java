package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.Broadcast;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.function.MapFunction;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.planner.GraphPool;
import dev.jangada.planner.GraphSource;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.OutputOptions;
import dev.jangada.storage.memory.InMemoryStorage;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which jobs use a graph for several tasks. The planner's own tests would count as our code. */
class GraphPoolJobTest {
    private static final int ROUNDS = 6;

    @TempDir
    private Path work;

    private int calls;

    record Entry(String key, long number) {}

    /** Has each kind of state that the planner keeps in a graph, and captures constants. */
    static final class Stateless implements JobDefinition {
        private static final Set<String> SKIPPED = Set.of("x");

        @Override
        public void define(JobBuilder job) {
            Map<String, Long> weights = Map.of("a", 2L);
            var large = job.counter("large");
            DataSet<Entry> entries = job.readText()
                    .filter(line -> !SKIPPED.contains(line))
                    .map(line -> new Entry(line, weights.getOrDefault(line, 1L)));
            entries.iterate(ROUNDS, (now, round) -> {
                        round.allowUnconverged().until(large, count -> count > 100);
                        Broadcast<Long> most = now.map(Entry::number).broadcastReduce(0L, Math::max);
                        return now.keyBy(Entry::key)
                                .mapValues(Entry::number)
                                .sum()
                                .join(entries.keyBy(Entry::key))
                                .map((sum, first) -> {
                                    large.add(1);
                                    return new Entry(
                                            first.key(),
                                            sum + most.get() + round.number().get());
                                })
                                .values();
                    })
                    .writeText();
        }
    }

    private static void repeat(JobBuilder job, MapFunction<String, String> function) {
        job.readText().iterate(ROUNDS, (lines, round) -> lines.map(function)).writeText();
    }

    /** Its table is empty after each call, but keeps its capacity. */
    static final class CapturesBuffer implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            Map<String, String> buffer = new HashMap<>();
            repeat(job, line -> {
                buffer.put(line, line);
                return buffer.remove(line);
            });
        }
    }

    static final class CapturesArray implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            String[] last = {""};
            repeat(job, line -> last[0] = line);
        }
    }

    static final class CapturesGenerator implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            List<Random> generators = List.of(new Random(1));
            repeat(job, line -> line + generators.get(0).nextInt(1));
        }
    }

    /** The lambda of the JDK hides what it has captured. */
    static final class CapturesComparator implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            Comparator<String> order = Comparator.comparing(String::length);
            repeat(job, line -> line + order.compare(line, line));
        }
    }

    static final class HasField implements JobDefinition {
        private String last = "";

        @Override
        public void define(JobBuilder job) {
            repeat(job, line -> {
                last = line;
                return last;
            });
        }
    }

    static final class AssignsStaticField implements JobDefinition {
        private static String suffix = "";

        @Override
        public void define(JobBuilder job) {
            suffix = "!";
            repeat(job, line -> line + suffix);
        }
    }

    @SuppressWarnings("ImmutableEnumChecker")
    enum Settings {
        INSTANCE;

        private String suffix = "";
    }

    static final class ChangesEnumConstant implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            Settings.INSTANCE.suffix = "!";
            repeat(job, line -> line + Settings.INSTANCE.suffix);
        }
    }

    static final class PreparesItsThread implements JobDefinition {
        private static final ThreadLocal<String> SUFFIX = new ThreadLocal<>();

        @Override
        public void define(JobBuilder job) {
            SUFFIX.set("!");
            repeat(job, line -> line + SUFFIX.get());
        }
    }

    /** Returns the output and the counters of a job. */
    private List<Object> run(Class<?> job, boolean hasPool) throws Exception {
        calls = 0;
        InMemoryStorage storage = new InMemoryStorage().with("in", "a\nb\nx\nc\n");
        GraphSource fresh = () -> {
            calls++;
            return JobGraph.of(job, Arguments.none(), OutputOptions.NONE);
        };
        GraphSource graphs = hasPool ? new GraphPool(job).borrower(fresh::get, UnaryOperator.identity()) : fresh;
        Counters counters = new LocalJob(unused -> {}, storage, work.resolve("run-" + hasPool))
                .reducers(2)
                .run(graphs);
        return List.of(storage.output(), counters.user(), counters.get(Counter.LOOPS_UNCONVERGED));
    }

    @Test
    void statelessJobHasOneGraphForPlanningAndOneForTasks() throws Exception {
        List<Object> expected = run(Stateless.class, false);

        assertThat(run(Stateless.class, true)).isEqualTo(expected);
        assertThat(calls).isEqualTo(GraphPool.UNKEPT_GRAPHS + 2);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                CapturesBuffer.class,
                CapturesArray.class,
                CapturesGenerator.class,
                CapturesComparator.class,
                HasField.class,
                AssignsStaticField.class,
                ChangesEnumConstant.class,
                PreparesItsThread.class
            })
    void jobWithStateGetsANewGraphForEachTask(Class<?> job) throws Exception {
        run(job, false);
        int uses = calls;

        run(job, true);

        assertThat(calls).isEqualTo(uses).isGreaterThan(GraphPool.UNKEPT_GRAPHS + 2);
    }
}
