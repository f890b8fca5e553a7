package dev.jangada.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Counter;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.staged.StagePlan;
import dev.jangada.api.staged.StagePlanning;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the contract of staged operators. The engine makes the same checks, apart from repeating attempts. */
class StagesTest {
    private static final Utf8 BLOCK = Utf8.of("block");
    private static final StagePlan WRITES =
            StagePlan.of("write", 2, task -> task.write(1, BLOCK)).writing(2);

    /** Runs the given stages in order. */
    private record Fixed(List<StagePlan> stages) implements StagedOperator {
        @Override
        public byte[] plan(byte[] state, StagePlanning planning) {
            return new byte[] {(byte) (state.length == 0 ? 0 : state[0] + 1)};
        }

        @Override
        public StagePlan stage(byte[] plan) {
            return stages.get(plan[0]).passing(plan);
        }
    }

    private static LocalResult run(StagePlan... stages) {
        return LocalRun.of(job -> job.runStages(new Fixed(List.of(stages)), List.of(), Type.STRING)
                        .writeText())
                .run();
    }

    private static StagePlan last(StagePlan.Work work) {
        return StagePlan.of("last", 1, work);
    }

    private static Arguments breach(String message, StagePlan... stages) {
        return Arguments.of(message, stages);
    }

    static Stream<Arguments> breaches() {
        return Stream.of(
                breach("is the last stage", last(task -> task.write(0, BLOCK))),
                breach("is not the last stage", last(task -> task.emit("a")).writing(1)),
                breach(
                        "writes to partition -1, but has 2",
                        last(task -> task.write(-1, BLOCK)).writing(2)),
                breach(
                        "writes to partition 2, but has 2",
                        last(task -> task.write(2, BLOCK)).writing(2)),
                breach(
                        "partition 0 after partition 1",
                        last(task -> {
                                    task.write(1, BLOCK);
                                    task.write(0, BLOCK);
                                })
                                .writing(2)),
                breach("has not run yet", last(task -> task.parts(0))),
                breach("add it to the inputs of runStages", last(task -> task.parts(StagedOperator.resultOfInput(0)))),
                breach("call keeping(0)", WRITES, WRITES, last(task -> task.parts(0))),
                breach("call keeping(0)", WRITES, WRITES, WRITES.keeping(0)),
                breach(
                        "reads part 2 of result 0, which has 2 parts",
                        WRITES,
                        last(task -> task.read(0, 2, 0, 1, block -> {}))),
                breach(
                        "from number 2 of result 0, which has 2",
                        WRITES,
                        last(task -> task.readPartition(0, 2, block -> {}))),
                breach("calls emit(...) from another thread", last(task -> {
                    FutureTask<Boolean> emits = new FutureTask<>(() -> {
                        task.emit("a");
                        return true;
                    });
                    new Thread(emits).start();
                    emits.get();
                })),
                breach("call scanning(...)", last(task -> task.scan(range -> {}))),
                breach("stage(...) threw java.lang.IndexOutOfBounds", WRITES),
                breach("has not run yet", last(task -> {
                    try {
                        task.parts(7);
                    } catch (RuntimeException e) {
                        task.emit("the operator has ignored it");
                    }
                })));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("breaches")
    void breachOfTheContractIsExplained(String message, StagePlan[] stages) {
        assertThatThrownBy(() -> run(stages))
                .isInstanceOf(LocalRunException.class)
                .hasMessageContainingAll("stage ", "Fixed", message);
    }

    @Test
    void keptResultCanBeReadByALaterStage() {
        StagePlan reads = last(task -> {
            List<String> blocks = new ArrayList<>();
            task.readPartition(0, 1, block -> blocks.add(block.toString()));
            task.emit(String.join(" ", blocks));
        });

        assertThat(run(WRITES, WRITES.keeping(0), reads).output()).containsExactly("block block");
    }

    @Test
    void failureOfTheEngineEndsTheTaskAlthoughTheOperatorCatchesIt() {
        StagePlan ignores = last(task -> {
            try {
                task.emit(7);
            } catch (ClassCastException e) {
                task.emit("the rest");
            }
        });

        assertThatThrownBy(() -> run(ignores)).hasCauseInstanceOf(ClassCastException.class);
    }

    @Test
    void operatorMayEndAReadWithAnExceptionOfItsOwn() {
        StagePlan readsOne = last(task -> {
            try {
                task.readPartition(0, 1, block -> {
                    task.emit(block.toString());
                    throw new CancellationException();
                });
            } catch (CancellationException e) {
                task.emit("enough");
            }
        });

        assertThat(run(WRITES, readsOne).output()).containsExactly("block", "enough");
    }

    @Test
    void numbersBeyondTheLimitsAreRefused() {
        assertThatThrownBy(() -> StagePlan.of("many", 100_001, task -> {})).hasMessageContaining("100001 tasks");
        assertThatThrownBy(() -> StagePlan.of("none", 0, task -> {})).hasMessageContaining("0 tasks");
        assertThatThrownBy(() -> new StagePlan.Scan("in", Text.lines(), -1)).hasMessageContaining("splits of -1 bytes");
        assertThatThrownBy(() -> WRITES.writing(0)).hasMessageContaining("0 partitions");
        assertThatThrownBy(() -> WRITES.passing(new byte[1 << 16])).hasMessageContaining("a state of 65536 bytes");
    }

    /** The output hides the difference, but the tasks of a cluster could read blocks of different attempts. */
    @Test
    void taskThatWritesOtherBlocksWhenItIsRepeatedIsFound() {
        AtomicLong calls = new AtomicLong();
        StagePlan varies = last(task -> task.write(0, Utf8.of("" + calls.incrementAndGet())))
                .writing(1);

        assertThatThrownBy(() -> run(varies, last(task -> task.emit("a"))))
                .hasMessageContaining("the output of task 0 of stage 0")
                .hasMessageContaining("differs when it is computed again");
    }

    /** Keeps its progress in a field. That seems to work only if one instance plans all stages. */
    private static final class Forgetful implements StagedOperator {
        private String message = "";

        @Override
        public byte[] plan(byte[] state, StagePlanning planning) {
            message = "planned";
            return state;
        }

        @Override
        public StagePlan stage(byte[] plan) {
            return last(task -> task.emit(message));
        }
    }

    @Test
    void fieldThatCarriesAValueFromThePlannerToATaskIsFound() {
        JobDefinition job = builder ->
                builder.runStages(new Forgetful(), List.of(), Type.STRING).writeText();

        assertThatThrownBy(() -> LocalRun.of(job).run())
                .hasMessageContainingAll("StagesTest.java:", "reads the field message", "Check.STATE");
    }

    /** Its plan runs some code, and its only task runs other code. */
    private abstract static class OneStage implements StagedOperator {
        abstract void prepare() throws IOException;

        @Override
        public byte[] plan(byte[] state, StagePlanning planning) throws IOException {
            prepare();
            return state;
        }

        List<String> output() {
            return LocalRun.of(
                            job -> job.runStages(this, List.of(), Type.STRING).writeText())
                    .run()
                    .output();
        }
    }

    private static final class Limits {
        static long shared;
        long own;
    }

    @Test
    void valueInACollectionOrAnotherObjectIsFound() {
        List<String> words = new ArrayList<>();
        Limits limits = new Limits();
        OneStage collects = new OneStage() {
            @Override
            void prepare() {
                words.add("a");
            }

            @Override
            public StagePlan stage(byte[] plan) {
                return last(task -> task.emit(words.toString()));
            }
        };
        OneStage assigns = new OneStage() {
            @Override
            void prepare() {
                limits.own = 1;
            }

            @Override
            public StagePlan stage(byte[] plan) {
                return last(task -> task.emit("" + limits.own));
            }
        };
        OneStage assignsStatic = new OneStage() {
            @Override
            void prepare() {
                Limits.shared += limits.own + 1;
            }

            @Override
            public StagePlan stage(byte[] plan) {
                return last(task -> task.emit("" + Limits.shared));
            }
        };

        assertThatThrownBy(collects::output).hasMessageContaining("reads the field val$words");
        assertThatThrownBy(assigns::output).hasMessageContaining("reads the field own");
        assertThatThrownBy(assignsStatic::output).hasMessageContaining("reads the field shared");
    }

    @Test
    void operatorMayLogCacheAndCountInFields() {
        OneStage operator = new OneStage() {
            private final Map<String, String> cache = new HashMap<>();
            private int plans;

            private String twice(String word) {
                return cache.computeIfAbsent(word, absent -> word + word);
            }

            @Override
            void prepare() {
                plans += twice("a").length();
            }

            @Override
            public StagePlan stage(byte[] plan) {
                return last(task -> {
                    System.err.println("planned " + plans);
                    task.emit(twice("a"));
                });
            }
        };

        assertThat(operator.output()).containsExactly("aa");
    }

    @Test
    void operatorAfterTheFirstStepIsAskedToCheck() {
        StagedOperator operator = new OneStage() {
            @Override
            public void check(StagePlanning planning) throws IOException {
                throw new IOException("no dictionary");
            }

            @Override
            void prepare() {}

            @Override
            public StagePlan stage(byte[] plan) {
                return last(task -> {});
            }
        };
        JobDefinition job = builder -> builder.runStages(operator, List.of(builder.read(Text.utf8())), Type.STRING)
                .writeText();

        assertThatThrownBy(() -> LocalRun.of(job).input("a").run()).hasMessageContaining("no dictionary");
    }

    @Test
    void repeatedTaskIsCountedOnce() {
        JobDefinition job = builder -> {
            Counter tasks = builder.counter("tasks");
            StagePlan counts = StagePlan.of("count", 3, task -> tasks.add(1));
            builder.runStages(new Fixed(List.of(counts)), List.of(), Type.STRING)
                    .writeText();
        };

        assertThat(LocalRun.of(job).run().counters()).containsEntry("tasks", 3L);
    }
}
