package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Arguments;
import dev.jangada.api.Broadcast;
import dev.jangada.api.Counter;
import dev.jangada.api.DataSet;
import dev.jangada.api.Iteration;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.Utf8;
import dev.jangada.engine.ProgramRunner.Result;
import dev.jangada.planner.JobGraph;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks the scope rules of loops. A use across a loop or iteration boundary has one meaning in every runner, or is
 * rejected.
 */
class LoopScopeTest {
    private static final String NOT_THERE = "the broadcast variable is not available here";

    @TempDir
    private Path work;

    private Result run(ProgramRunner runner, JobDefinition program) throws Exception {
        return runner.run(program, Map.of("nums", "1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n"), work);
    }

    private static DataSet<Long> nums(JobBuilder job) {
        return job.read(Text.utf8(), "nums").map(Utf8::parseLong);
    }

    private static DataSet<Long> ten(JobBuilder job) {
        return nums(job).orderBy(by -> by.desc(n -> n)).limit(1);
    }

    /** Returns a loop that adds 1 in each of three iterations and leaks an object from its body. */
    private static <T> JobDefinition leaking(
            BiFunction<DataSet<Long>, Iteration, T> inBody, BiConsumer<DataSet<Long>, T> afterwards) {
        return job -> {
            List<T> leaked = new ArrayList<>();
            DataSet<Long> end = ten(job).iterate(3, (now, round) -> {
                leaked.add(inBody.apply(now, round));
                return now.map(n -> n + 1);
            });
            afterwards.accept(end, leaked.get(0));
        };
    }

    private static void assertRefused(JobDefinition program, String reason) {
        assertThatThrownBy(() -> JobGraph.of(program, Arguments.none()))
                .isInstanceOf(JobDefinitionException.class)
                .hasMessageContainingAll("LoopScopeTest.java:", reason);
    }

    @Test
    void dataSetOfTheBodyIsRefusedAfterTheLoop() {
        List<BiConsumer<DataSet<Long>, DataSet<Long>>> uses = List.of(
                (end, inner) -> {
                    end.broadcastList();
                    inner.writeText();
                },
                (end, inner) -> end.union(inner).writeText(),
                (end, inner) -> {
                    inner.broadcastList();
                    end.writeText();
                },
                (end, inner) -> end.keyBy(n -> n)
                        .join(inner.countByValue())
                        .map(Long::sum)
                        .writeText(),
                (end, inner) -> end.iterate(2, (now, round) -> now.union(inner)).writeText(),
                (end, inner) -> inner.iterate(2, (now, round) -> now.union(end)).writeText());
        for (var use : uses) {
            assertRefused(leaking((now, round) -> now.map(n -> -n), use), "after that loop has ended");
            assertRefused(leaking((now, round) -> now, use), "after that loop has ended");
        }
    }

    @Test
    void conditionIsRefusedOutsideItsLoop() {
        assertRefused(
                leaking((now, round) -> round, (end, round) -> {
                    round.until(end.broadcastList(), List::isEmpty);
                    end.writeText();
                }),
                "after its loop has ended");
        assertRefused(
                leaking(
                        (now, round) -> now.broadcastList(),
                        (end, list) -> end.iterate(2, (now, round) -> {
                                    round.until(list, List::isEmpty);
                                    return now.map(n -> n + 1);
                                })
                                .writeText()),
                "an earlier loop");
    }

    @ParameterizedTest
    @EnumSource
    void broadcastFromTheBodyIsUnavailableAfterTheLoop(ProgramRunner runner) {
        List<BiFunction<DataSet<Long>, Iteration, Broadcast<?>>> values = List.of(
                (now, round) -> round.number(),
                (now, round) -> now.broadcastList(),
                (now, round) -> now.broadcastReduce(0L, Long::sum));
        for (var value : values) {
            JobDefinition after = leaking(
                    value, (end, shared) -> end.map(n -> "" + shared.get()).writeText());
            JobDefinition inAnotherLoop = leaking(
                    value,
                    (end, shared) -> end.iterate(
                                    2,
                                    (now, round) ->
                                            now.map(n -> n + shared.get().hashCode()))
                            .writeText());

            assertThatThrownBy(() -> run(runner, after)).hasMessageContaining(NOT_THERE);
            assertThatThrownBy(() -> run(runner, inAnotherLoop)).hasMessageContaining(NOT_THERE);
        }
    }

    @ParameterizedTest
    @EnumSource
    void broadcastFromThePreviousIterationIsUnavailable(ProgramRunner runner) {
        JobDefinition program = job -> ten(job).iterate(3, (now, round) -> {
                    List<Broadcast<Long>> later = new ArrayList<>();
                    DataSet<Long> next = now.map(
                            n -> round.number().get() == 1 ? n : later.get(0).get());
                    later.add(next.broadcastReduce(0L, Long::sum));
                    return next;
                })
                .writeText();

        assertThatThrownBy(() -> run(runner, program)).hasMessageContaining(NOT_THERE);
    }

    private static void halveUntilSettled(JobBuilder job) {
        double[] before = {Double.NaN};
        nums(job)
                .map(n -> 1.0 * n)
                .iterate(6, (now, round) -> {
                    DataSet<Double> next = now.map(x -> x / 2);
                    round.allowUnconverged().until(next.broadcastReduce(0.0, Math::max), most -> {
                        boolean done = Math.abs(before[0] - most) < 1;
                        before[0] = most;
                        return done;
                    });
                    return next;
                })
                .orderBy(by -> by.desc(x -> x))
                .limit(1)
                .writeText();
    }

    @ParameterizedTest
    @EnumSource(names = {"ONE_TASK", "MANY_TASKS"})
    void conditionKeepsNoState(ProgramRunner runner) throws Exception {
        assertThat(run(runner, LoopScopeTest::halveUntilSettled).lines("")).containsExactly("0.15625");
    }

    @Test
    void localRunSaysThatAConditionKeepsState() {
        assertThatThrownBy(() -> run(ProgramRunner.LOCAL_RUN, LoopScopeTest::halveUntilSettled))
                .hasMessageContainingAll("keeps state", "after iteration 4", "LoopScopeTest.java:");
    }

    @ParameterizedTest
    @EnumSource
    void functionKeepsNoStateBetweenIterations(ProgramRunner runner) throws Exception {
        Result result = run(runner, job -> {
            // The engine cannot copy it, so it does not refuse this function.
            DoubleAdder calls = new DoubleAdder();
            ten(job).iterate(
                            3,
                            (now, round) -> now.map(n -> {
                                calls.add(1);
                                return n + calls.longValue();
                            }))
                    .writeText();
        });

        assertThat(result.lines("")).containsExactly("13");
    }

    @ParameterizedTest
    @EnumSource
    void conditionReadsTheCountersOfItsIteration(ProgramRunner runner) throws Exception {
        Result result = run(runner, job -> {
            Counter moved = job.counter("moved");
            Counter all = job.counter("all");
            DataSet<Long> countedBefore = nums(job).filter(n -> {
                moved.add(100);
                return false;
            });
            nums(job)
                    .iterate(9, (now, round) -> {
                        round.until(counts -> counts.get(moved) * 2 < counts.get(all) || counts.get(moved) > 100);
                        return now.union(countedBefore).map(n -> {
                            all.add(1);
                            moved.add(n > 1 ? 1 : 0);
                            return n / 2;
                        });
                    })
                    .discard();
        });

        assertThat(result.counters()).isEqualTo(Map.of("all", 30L, "moved", 1000L + 9 + 7 + 3));
    }

    @ParameterizedTest
    @EnumSource
    void conditionCannotCount(ProgramRunner runner) {
        JobDefinition program = job -> {
            Counter rounds = job.counter("rounds");
            ten(job).iterate(1, (now, round) -> {
                        round.until(round.number(), n -> {
                            rounds.add(1);
                            return false;
                        });
                        return now.map(n -> n + 1);
                    })
                    .writeText();
        };

        assertThatThrownBy(() -> run(runner, program)).hasMessageContaining("cannot add to counter 'rounds'");
    }

    @ParameterizedTest
    @EnumSource
    void outputIsNamedInTheIterationThatWritesIt(ProgramRunner runner) throws Exception {
        Result result = run(
                runner,
                job -> ten(job).iterate(2, (now, round) -> {
                            Broadcast<Long> sum = now.broadcastReduce(0L, Long::sum);
                            now.write(
                                    Text.outputBy(n -> "round-" + round.number().get()));
                            now.countByValue().write(Text.outputBy(pair -> "sum-" + sum.get()));
                            return now.map(n -> n + 1);
                        })
                        .broadcastList());

        assertThat(result.outputs())
                .isEqualTo(Map.of(
                        "round-1", List.of("10"),
                        "round-2", List.of("11"),
                        "sum-10", List.of("10\t1"),
                        "sum-11", List.of("11\t1")));
    }

    @ParameterizedTest
    @EnumSource
    void pairsThatWereSortedBeforeALoopCanBeUsedInItAndAfterIt(ProgramRunner runner) throws Exception {
        Result result = run(runner, job -> {
            KeyedDataSet<Long, Long> sorted = ten(job).keyBy(n -> n).sortValuesBy(n -> n);
            ten(job).iterate(2, (now, round) -> now.union(sorted.keys())).writeText("loop");
            sorted.writeText("after");
        });

        assertThat(result.outputs()).isEqualTo(Map.of("loop", List.of("10", "10", "10"), "after", List.of("10\t10")));
    }

    @ParameterizedTest
    @EnumSource
    void loopCanUseTheResultOfAnEarlierLoop(ProgramRunner runner) throws Exception {
        Result result = run(runner, job -> {
            DataSet<Long> first = ten(job).iterate(2, (now, round) -> now.map(n -> n + 1));
            ten(job).iterate(
                            2,
                            (now, round) -> now.union(first)
                                    .map(n -> n * 10 + round.number().get()))
                    .writeText();
        });

        assertThat(result.lines("")).containsExactly("1012", "1212", "122");
    }
}
