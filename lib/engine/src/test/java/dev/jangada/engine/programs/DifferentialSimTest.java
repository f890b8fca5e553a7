package dev.jangada.engine.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.JobDefinition;
import dev.jangada.engine.ProgramRunner;
import dev.jangada.engine.ProgramRunner.Result;
import dev.jangada.engine.task.TaskException;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that random programs have the same outputs and counters in the model, in {@code LocalRun}, and in the engine
 * with few and with many tasks. Use {@code -Dprograms.first=SEED -Dprograms.count=N} to run other programs.
 */
@Slow
class DifferentialSimTest {
    private static final long FIRST = Long.getLong("programs.first", 0);
    private static final long COUNT = Long.getLong("programs.count", Tier.isLongForm() ? 2000 : 16);
    private static final long BATCH = 20;

    @TempDir
    private Path work;

    static LongStream batches() {
        return LongStream.iterate(FIRST, seed -> seed < FIRST + COUNT, seed -> seed + BATCH);
    }

    /** Runs a batch on all cores, because most modules of the build wait for this test. */
    @ParameterizedTest(name = "seeds from {0}")
    @MethodSource("batches")
    void everyRunnerAgreesWithTheModel(long first) {
        LongStream.range(first, Math.min(first + BATCH, FIRST + COUNT))
                .parallel()
                .forEach(this::check);
    }

    private void check(long seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Map<String, String> inputs = ProgramGenerator.inputs(random);
        List<Statement> program;
        Optional<Result> expected;
        do {
            program = ProgramGenerator.program(random);
            expected = Model.run(program, inputs);
        } while (expected.isEmpty());

        JobDefinition plain = ProgramDefinition.of(program);
        JobDefinition definition = seed % 3 == 0 ? job -> plain.define(job.expensiveFunctions()) : plain;
        for (ProgramRunner runner : ProgramRunner.values()) {
            String description = "seed " + seed + " in " + runner + ":\n" + listing(program, "  ");
            Result actual;
            try {
                actual = runner.run(definition, inputs, work.resolve("seed-" + seed));
            } catch (TaskException | IOException | RuntimeException e) {
                throw new AssertionError(description + e, e);
            }
            assertThat(actual).as("%s", description).isEqualTo(expected.get());
        }
    }

    private static String listing(List<Statement> statements, String indent) {
        return statements.stream()
                .map(statement -> statement instanceof Statement.Loop loop
                        ? indent + new Statement.Loop(loop.result(), loop.start(), loop.rounds(), List.of(), loop.end())
                                + "\n" + listing(loop.body(), indent + "  ")
                        : indent + statement + "\n")
                .collect(Collectors.joining());
    }
}
