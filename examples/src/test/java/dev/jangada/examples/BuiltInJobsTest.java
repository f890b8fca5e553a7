package dev.jangada.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.examples.web.Crawl;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.planner.graph.OutputOptions;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BuiltInJobsTest {

    @Test
    void everyListedJobCanBePlanned() throws ClassNotFoundException {
        assertThat(BuiltInJobs.all().keySet())
                .containsExactly(
                        "by-country",
                        "crawl",
                        "distinct",
                        "grep",
                        "inverted-index",
                        "kmeans",
                        "link-graph",
                        "match",
                        "maxtemp",
                        "noop",
                        "pagerank",
                        "pause",
                        "put",
                        "sessions",
                        "sort",
                        "term-vector",
                        "tf-idf",
                        "top-urls",
                        "tpch",
                        "tpch-data",
                        "url-frequency",
                        "url-index",
                        "visits-by-country",
                        "wordcount");
        for (BuiltInJobs.BuiltInJob job : BuiltInJobs.all().values()) {
            Arguments arguments = job.arguments().startsWith("--arg pattern")
                    ? Arguments.of(Map.of("pattern", "x"))
                    : Arguments.of(job.name().equals("tpch") ? Map.of("query", "1") : Map.of());
            PhysicalStep plan = JobGraph.of(Class.forName(job.className()), arguments, OutputOptions.NONE)
                    .firstStep();

            assertThat(job.description()).isNotEmpty();
            for (String known : EngineAccess.knownArguments(arguments)) {
                assertThat(job.arguments()).as(job.name()).contains("--arg " + known + "=");
            }
            assertThat(plan.deterministic()).isTrue();
        }
    }

    @Test
    void invalidArgumentsGiveClearMessages() {
        assertRefused(new Grep(), Map.of(), "argument 'pattern' is missing");
        assertRefused(
                new Grep(), Map.of("pattern", "a(b"), "'a(b', which is not a valid regular expression: Unclosed group");
        assertRefused(new Sort(), Map.of("key", "10"), "also give --arg record=BYTES");
        assertRefused(new Sort(), Map.of("record", "100", "key", "101"), "must be from 1 to the 100 bytes");
        assertRefused(new Sort(), Map.of("record", "0"), "must be from 1");
        assertRefused(new Pause(), Map.of("millis", "-1"), "must not be negative");
        assertRefused(new Sessions(), Map.of("gap", "-1"), "must not be negative");
        assertRefused(new Noop(), Map.of("tasks", "0"), "1 to 1000000 tasks");
        assertRefused(new TopUrls(), Map.of("top", "0"), "'top' is '0', but must be a whole number from 1 to 100000");
        assertRefused(new TermVector(), Map.of("top", "many"), "must be a whole number");
        assertRefused(new PageRank(), Map.of("tolerance", "NaN"), "must be a finite number of at least 0.0");
        assertRefused(new PageRank(), Map.of("iterations", "0"), "must be a whole number from 1");
        assertRefused(new Crawl(), Map.of("delay", "-1"), "must be a finite number of at least 0.0");
        assertRefused(new KMeans(), Map.of("iterations", "0"), "must be a whole number from 1");
        assertRefused(new WordCount(), Map.of("pattern", "x"), "unknown job argument 'pattern'");
    }

    @Test
    void postingsSortByFileAndThenByNumber() {
        Posting[] sorted = {
            new Posting(Utf8.of("a"), 2),
            new Posting(Utf8.of("a"), 10),
            new Posting(Utf8.of("a.txt"), 1),
            new Posting(Utf8.of("ö"), 1 << 20)
        };
        byte[][] encoded = new byte[sorted.length][];
        for (int i = 0; i < sorted.length; i++) {
            ByteSink sink = new ByteSink(16);
            Posting.TYPE.encode(sorted[i], sink);
            encoded[i] = Arrays.copyOf(sink.bytes(), sink.length());
            assertThat(Posting.TYPE.decoder().decode(encoded[i], 0, encoded[i].length))
                    .isEqualTo(sorted[i]);
        }
        assertThat(List.of(encoded)).isSortedAccordingTo(Arrays::compareUnsigned);
        ByteSink text = new ByteSink(16);
        Posting.TYPE.render(encoded[1], 0, encoded[1].length, text);
        assertThat(new String(text.bytes(), 0, text.length(), StandardCharsets.UTF_8))
                .isEqualTo("a:10");
    }

    private static void assertRefused(JobDefinition job, Map<String, String> arguments, String message) {
        assertThatThrownBy(() -> PhysicalStep.of(job, Arguments.of(arguments)))
                .isInstanceOf(JobDefinitionException.class)
                .hasMessageContaining(message);
    }
}
