package dev.jangada.integration.program;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.CacheContract;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            public static class Sale { long amount; public long getAmount() { return amount; } public void setAmount(long a) { amount = a * 11; } } | job.read(Csv.of(Sale.class)).map(sale -> sale.amount) | the class Edited$Sale
            interface Priced { long price(); } public static class Sale implements Priced { public long amount; public long price() { return amount * 11; } } | job.read(Csv.of(Sale.class)).map(Priced::price) | the class Edited$Sale
            static class Money { final long cents; Money(long c) { cents = c; } } record Sale(Money amount) {} | job.type(Money.class, Long.class, m -> m.cents / 11, n -> new Money(n * 11)); job.read(Csv.of(Sale.class)).map(sale -> sale.amount().cents) | the class Edited
            """)
    @LongForm
    void editOfCodeThatOnlyTheFrameworkCallsIsAMiss(String members, String operators, String changed)
            throws IOException {
        String code = """
                import dev.jangada.api.*; import dev.jangada.tables.*;
                public class Edited implements JobDefinition {
                    %s
                    public void define(JobBuilder job) { %s.cache().writeText(); }
                }
                """.formatted(members, operators);
        String job = "jangada run Edited.java sales.csv --cache=cache --overwrite --output=out";
        shell().write("sales.csv", "amount\n1\n");
        shell().write("Edited.java", code);
        shell().succeed(job);
        assertThat(shell().lines("out")).containsExactly("11");

        shell().write("Edited.java", code.replace("11", "12"));
        String summary = shell().succeed(job);

        assertThat(shell().lines("out")).containsExactly("12");
        assertThat(summary).contains(changed);
    }

    /** Builds a library that reads the file {@code rate} behind an interface, and returns the call of it. */
    private String rate() throws IOException {
        shell().write("Rates.java", """
                package org.rates;
                import java.nio.file.*;
                public interface Rates {
                    long rate() throws Exception;
                    static Rates of(String file) { return new InFile(file); }
                    record InFile(String file) implements Rates {
                        public long rate() throws Exception { return Long.parseLong(Files.readString(Path.of(file))); }
                    }
                }
                """);
        assertThat(tool("javac", "-d", directory + "/rates", directory + "/Rates.java"))
                .isZero();
        assertThat(tool("jar", "cf", directory + "/rates.jar", "-C", directory + "/rates", "."))
                .isZero();
        return "org.rates.Rates.of(\"%s/rate\").rate()".formatted(directory);
    }

    @Test
    void resumeRepeatsAStepWhoseLibraryHasReadAFile() throws IOException {
        String job = source("numbers.map(n -> n * %s).countByValue().keys().countByValue().map((n, count) -> 18 / n)"
                .formatted(rate()));
        shell().write("rate", "0");
        shell().fail(job + " few --library=rates.jar --output=out --reduce-tasks=2 --attempts=1 --state-dir=state");

        shell().write("rate", "3");

        assertThat(shell().succeed("jangada jobs resume job-1 --state-dir=state"))
                .contains("org.rates.Rates$InFile calls Files.readString");
        assertThat(shell().lines("out")).containsExactlyInAnyOrder("6", "3", "2");
    }

    @Test
    @LongForm
    void libraryThatReadsAFileBehindAnInterfaceIsNotCached() throws IOException {
        String job = source("numbers.map(n -> n * %s).cache()".formatted(rate()))
                + " few --library=rates.jar --cache=cache --overwrite --output=out";
        shell().write("rate", "2");
        assertThat(shell().succeed(job)).contains("has not stored 2 results, because a library uses a file");

        shell().write("rate", "3");
        shell().succeed(job);

        assertThat(shell().lines("out")).containsExactlyInAnyOrder("3", "6", "9");
    }

    private static int tool(String name, String... arguments) {
        return ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments);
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
