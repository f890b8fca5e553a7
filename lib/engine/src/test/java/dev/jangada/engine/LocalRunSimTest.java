package dev.jangada.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.engine.task.Counters;
import dev.jangada.formats.TextWriteFormat;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.testing.LocalResult;
import dev.jangada.testing.LocalRun;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Tier;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that random one-step programs give the same bytes, in any promised order, in the engine and in {@link
 * LocalRun}. {@code programs.DifferentialSimTest} covers programs with several steps.
 */
@Slow
class LocalRunSimTest {
    private static final int SEEDS = Tier.isLongForm() ? 200 : 60;

    @TempDir
    private Path work;

    static IntStream seeds() {
        return IntStream.range(0, SEEDS);
    }

    private static String lines(Random random) {
        StringBuilder lines = new StringBuilder();
        for (int i = random.nextInt(40); i > 0; i--) {
            lines.append((char) ('a' + random.nextInt(2))).append((char) ('a' + random.nextInt(3)));
            lines.append('\t').append(10 + random.nextInt(90)).append('\n');
        }
        return lines.toString();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theEngineGivesTheSame(int seed) throws Exception {
        JobDefinition program = new RandomProgram(seed);
        PhysicalStep plan = PhysicalStep.of(program, Arguments.none());
        Random random = new Random(-seed);
        Map<String, String> inputs = new TreeMap<>();
        LocalRun local = LocalRun.of(program);
        for (String name : plan.graph().inputNames().names()) {
            String lines = lines(random);
            inputs.put(name, lines);
            local.file(name + "=f" + name, lines);
        }
        LocalResult expected = local.run();
        String text = new String(expected.bytes(), ISO_8859_1);

        InMemoryStorage one = storage(inputs);
        Counters counters =
                job(program, one, inputs, "one").splitBytes(random.nextInt(100)).run();
        if (plan.shuffle()
                .filter(shuffle -> shuffle.method() == Shuffle.Method.HASH)
                .isEmpty()) {
            assertThat(one.output()).isEqualTo(text);
        } else {
            assertThat(sorted(one.output())).isEqualTo(sorted(text));
        }
        expected.counters()
                .forEach((name, count) -> assertThat(counters.user().getOrDefault(name, 0L))
                        .as(name)
                        .isEqualTo(count));

        InMemoryStorage three = storage(inputs);
        job(program, three, inputs, "three")
                .reducers(3)
                .streamed(seed)
                .splitBytes(20)
                .run();
        if (plan.graph().output().format() != TextWriteFormat.RAW) {
            assertThat(sorted(three.output())).isEqualTo(sorted(text));
        }
    }

    private static InMemoryStorage storage(Map<String, String> inputs) {
        InMemoryStorage storage = new InMemoryStorage();
        inputs.forEach((name, lines) -> storage.with("f" + name, lines));
        return storage;
    }

    private LocalJob job(JobDefinition program, InMemoryStorage storage, Map<String, String> inputs, String name) {
        LocalJob job = new LocalJob(program, storage, work.resolve(name)).memory(0);
        inputs.keySet().forEach(input -> job.input(input, "f" + input));
        return job;
    }

    private static String sorted(String text) {
        String[] lines = text.split("\n", -1);
        Arrays.sort(lines);
        return String.join("\n", lines);
    }
}
