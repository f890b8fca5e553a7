package dev.jangada.integration.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.type.Type;
import dev.jangada.integration.support.JobJar;
import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the memory of {@code jangada run} without a cluster. */
@Tag("processes")
class EmbeddedMemoryIT {
    private static final Pattern HEAP_AFTER_COLLECTION = Pattern.compile("->(\\d+)M\\(");

    @TempDir
    private Path directory;

    /** Holds more than the budget of one slot, and replaces it until 3 GB have reached the old generation. */
    public static final class HeldArrays implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.generate(1)
                    .flatMap(Type.LONG, (task, out) -> {
                        byte[][] held = new byte[450][];
                        for (int i = 0; i < 3_000; i++) {
                            held[i % held.length] = new byte[1 << 20];
                        }
                        out.emit((long) held.length);
                    })
                    .writeText();
        }
    }

    /** Has an aggregate, a join, a distinct, a loop and a sort. Its first tasks exceed the buffers of a small heap. */
    public static final class EveryShuffle implements JobDefinition {
        private static final long RECORDS = 4_000_000;

        @Override
        public void define(JobBuilder job) {
            KeyedDataSet<Long, Long> pairs = job.generate(2).flatMapToPairs(Type.LONG, Type.LONG, (task, out) -> {
                for (long number = task; number < RECORDS; number += 2) {
                    out.emit(number * 7_919 % (RECORDS - 99), number);
                }
            });
            KeyedDataSet<Long, Long> sums = pairs.sum();
            pairs.join(sums)
                    .map((number, sum) -> (number + sum) / 2)
                    .values()
                    .distinct()
                    .keyBy(number -> number / 2)
                    .min()
                    .iterate(2, (state, iteration) -> state.join(sums).map(Math::max))
                    .sortByKey()
                    .writeText();
        }
    }

    private UserShell run(Class<?> job, String options, String output) throws IOException {
        UserShell shell = new UserShell(directory);
        Path jar = JobJar.of(directory.resolve(output + ".jar"), EmbeddedMemoryIT.class);
        shell.succeed("JANGADA_JAVA_OPTS='%s' jangada run --jar %s '%s' --output %s"
                .formatted(options, jar, job.getName(), output));
        return shell;
    }

    @Test
    void heapHoldsLargeDataButNotAllOfItsGarbage() throws IOException {
        UserShell shell = run(HeldArrays.class, "-Xmx6g -XX:ActiveProcessorCount=1 -Xlog:gc:file=gc.log", "out");

        assertThat(shell.lines("out")).containsExactly("450");
        assertThat(HEAP_AFTER_COLLECTION.matcher(shell.read("gc.log")).results())
                .extracting(heap -> Integer.parseInt(heap.group(1)))
                .isNotEmpty()
                .allMatch(mebibytes -> mebibytes < 2_400);
    }

    @Test
    @LongForm
    void quarterOfTheBudgetGivesTheSameBytes() throws IOException {
        run(EveryShuffle.class, "-Xmx768m -XX:ActiveProcessorCount=2", "whole");

        run(EveryShuffle.class, "-Xmx192m -XX:ActiveProcessorCount=2", "quarter")
                .succeed("cd whole; sha256sum part* > ../sums; cd ../quarter; sha256sum part* | diff ../sums -");
    }
}
