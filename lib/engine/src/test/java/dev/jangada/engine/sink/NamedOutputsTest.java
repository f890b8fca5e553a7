package dev.jangada.engine.sink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.Tsv;
import dev.jangada.engine.LocalJob;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.OutputException;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.memory.InMemoryStorage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each record goes to the named output that a function chooses, for any order and number of names. */
class NamedOutputsTest {
    private static final long SEED = 56;

    record User(String name, String country) {}

    @TempDir
    private Path work;

    private final InMemoryStorage storage = new InMemoryStorage();

    private Counters run(JobDefinition job, long splitBytes) throws Exception {
        return new LocalJob(job, storage, work)
                .reducers(3)
                .splitBytes(splitBytes)
                .run();
    }

    private Map<String, String> texts() {
        Map<String, String> texts = new TreeMap<>();
        storage.parts().forEach((name, bytes) -> texts.put(name, new String(bytes, StandardCharsets.UTF_8)));
        return texts;
    }

    @Test
    void eachTaskWritesAFileForEachOfItsNames() throws Exception {
        storage.with("a", "ana\tBR\nbob\tDE\neve\tBR\n").with("b", "tom\tPT\n").with("c", "");

        Counters counters = run(job -> job.read(Tsv.of(User.class)).write(Text.outputBy(User::country)), 21);

        assertThat(texts())
                .isEqualTo(Map.of(
                        "BR/part-m-00000", "ana\tBR\neve\tBR\n",
                        "DE/part-m-00000", "bob\tDE\n",
                        "PT/part-m-00001", "tom\tPT\n"));
        assertThat(counters.builtIn())
                .containsEntry(Counter.OUTPUT_RECORDS.label(), 4L)
                .containsEntry(Counter.OUTPUT_BYTES.label(), 28L);
    }

    @Test
    void pairsAreNamedByKeyAndValueAfterAnyReduce() throws Exception {
        storage.with("a", "ana\tBR\nbob\tDE\neve\tBR\n");

        run(
                job -> job.read(Tsv.of(User.class))
                        .map(User::country)
                        .countByValue()
                        .write(Text.outputBy(pair -> pair.value() > 1 ? "many" : "one-" + pair.key())),
                0);

        assertThat(texts().values()).containsExactly("BR\t2\n", "DE\t1\n");
        assertThat(texts().keySet())
                .satisfiesExactly(
                        name -> assertThat(name).startsWith("many/part-r-"),
                        name -> assertThat(name).startsWith("one-DE/part-r-"));
    }

    /** Writes more data than the buffers hold, in random order, to outputs of very different sizes. */
    @Test
    void largeBuffersAreFlushedEarly() throws Exception {
        Random random = new Random(SEED);
        Map<String, StringBuilder> expected = new TreeMap<>();
        StringBuilder input = new StringBuilder();
        for (int i = 0; i < 30_000; i++) {
            int name = (int) (random.nextDouble() * random.nextDouble() * 300);
            String line = "x".repeat(random.nextInt(2_000)) + "\t" + name + "\n";
            input.append(line);
            expected.computeIfAbsent(name + "/part-m-00000", absent -> new StringBuilder())
                    .append(line);
        }
        storage.with("a", input.toString());

        run(job -> job.read(Tsv.of(User.class)).write(Text.outputBy(User::country)), 1L << 40);

        Map<String, String> texts = new TreeMap<>();
        expected.forEach((name, text) -> texts.put(name, text.toString()));
        assertThat(texts().equals(texts)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "..", "a/b", "_SUCCESS"})
    void invalidOutputNameFailsTheJob(String name) {
        storage.with("a", "ana\n");

        assertThatThrownBy(() -> run(job -> job.read(Text.utf8()).write(Text.outputBy(line -> name)), 0))
                .isInstanceOf(OutputException.class)
                .hasMessageContaining("the output name '" + name + "' is invalid because it ");
        assertThat(storage.parts()).isEmpty();
    }

    @Test
    void aTaskMayHaveAsManyNamesAsAJob() throws Exception {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i <= PartFiles.MOST; i++) {
            lines.append(i).append('\n');
        }
        JobDefinition job = plan -> plan.read(Text.utf8()).write(Text.outputBy(line -> line.toString()));
        storage.with("a", lines.toString());
        assertThatThrownBy(() -> run(job, 1L << 40))
                .hasMessageContaining("more than 200000 outputs or directories, such as '200000'");

        storage.with("a", lines.substring(0, lines.indexOf("10001")));
        run(job, 1L << 40);
        assertThat(storage.parts()).hasSize(10_001);
    }
}
