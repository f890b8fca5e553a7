package dev.jangada.integration.program;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.CacheContract;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code cache} in Java programs. */
@Tag("processes")
class JavaCacheIT extends CacheContract {
    private static final String JOB = """
            import dev.jangada.api.*; import dev.jangada.api.annotation.*;
            import java.nio.file.*;
            public class Sums implements JobDefinition {
                @SuppressCheck(Check.HOST)
                static long logged(long value) throws Exception {
                    Files.writeString(Path.of("%s"), "x", StandardOpenOption.APPEND);
                    return value;
                }
                public void define(JobBuilder job) {
                    Counter seen = job.counter("seen");
                    DataSet<Long> numbers = job.read(Text.lines()).map(Long::parseLong);
                    %s.writeText();
                }
            }
            """;

    private String source(String operators) throws IOException {
        shell().write("Sums.java", JOB.formatted(directory.resolve("calls"), operators));
        return "jangada run Sums.java";
    }

    @Override
    protected String program(int factor, int threshold) throws IOException {
        return source("""
                numbers.map(n -> { seen.add(1); return logged(n * %d); }).cache("1")
                    .filter(n -> n > %d).keyBy(n -> n %% 10).reduce(Long::sum)""".formatted(factor, threshold));
    }

    @BeforeEach
    void writeInput() throws IOException {
        shell().write("few/a", "1\n2\n");
        shell().write("few/b", "3\n");
        shell().write("calls", "");
    }

    @Test
    void codeThatUsesFilesNeedsAVersion() throws IOException {
        String job = source("numbers.map(Sums::logged).cache()") + " few";

        assertThat(shell().fail(job + " --cache=cache")).contains("Sums.java:12", "cache(\"1\")", "version=");
        assertThat(shell().read("calls")).isEmpty();
        shell().succeed(job);
    }

    @Test
    void summaryAndPlanNameWhatHasChanged() throws IOException {
        String job = source("numbers.map(n -> n + 1).cache().filter(n -> n > 0)") + " few --cache=cache";
        assertThat(shell().succeed(job)).contains("0 hits, 2 misses (2 not stored before)");

        shell().write("few/b", "4\n");
        String summary = "1 hit, 1 miss (1 with a changed input); saved ";
        assertThat(shell().succeed(job.replace(" run ", " plan "))).contains(summary, "few/b");
        assertThat(shell().succeed(job)).contains(summary, "few/b");

        source("numbers.map(n -> n + 2).cache().filter(n -> n > 0)");
        assertThat(shell().succeed(job)).contains("changed: the code of map (Sums.java:12)");
    }

    @Test
    void changedBroadcastVariableIsAMiss() throws IOException {
        String job = source("""
                Broadcast<Long> total = numbers.broadcastReduce(0L, Long::sum);
                numbers.map(n -> n + total.get()).cache()""") + " few --cache=cache --overwrite --output=out";
        shell().succeed(job);

        shell().write("few/c", "100\n");

        assertThat(shell().succeed(job)).contains("2 with a changed broadcast variable");
        assertThat(shell().lines("out")).containsExactlyInAnyOrder("107", "108", "109", "206");
    }

    @Test
    void unusableCacheAndIneffectiveCallAreWarnings() throws IOException {
        String job = source("numbers.cache().countByValue().cache()") + " few --output=out --cache=calls/cache";

        assertThat(shell().succeed(job)).contains("warning the cache cannot be used", "stores nothing");
        assertThat(shell().lines("out")).hasSize(3);
    }

    @Test
    @LongForm
    void concurrentJobsShareACache() throws IOException {
        String job = source("numbers.map(n -> n * 2).cache()") + " few --cache=cache --output=";

        shell().succeed(job + "a & first=$!; " + job + "b; wait $first");

        assertThat(shell().succeed(job + "c")).contains("2 hits, 0 misses");
        assertThat(shell().lines("a")).isEqualTo(shell().lines("b")).isEqualTo(shell().lines("c"));
    }
}
