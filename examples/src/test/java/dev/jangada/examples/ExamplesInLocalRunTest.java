package dev.jangada.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.JobDefinition;
import dev.jangada.testing.LocalRun;
import dev.jangada.testsupport.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that every built-in job gives the same bytes in {@code LocalRun} and in the engine with one reduce task. */
class ExamplesInLocalRunTest {
    @TempDir
    private Path directory;

    static List<ExampleCase> cases() {
        List<ExampleCase> cases = new ArrayList<>(List.of(
                new ExampleCase("grep", Map.of("pattern", "the"), "dlib.txt"),
                new ExampleCase("match", Map.of("pattern", "w.sdom"), "dlib.txt", "ncdc.txt"),
                new ExampleCase("put", Map.of("key", "2"), "users.tsv"),
                new ExampleCase("url-index", Map.of(), "pages/index.html", "pages/sailing.html"),
                new ExampleCase("noop", Map.of("tasks", "3")),
                new ExampleCase("pause", Map.of("tasks", "3", "millis", "1")),
                new ExampleCase("sort", Map.of("record", "3", "key", "1"), "records")));
        cases.addAll(ExampleCase.withReference());
        return cases;
    }

    @Test
    void noJobIsMissing() {
        Set<String> all = new TreeSet<>(BuiltInJobs.all().keySet());
        all.remove("crawl"); // The crawler needs a server and is covered by CrawlIT.
        all.removeAll(Set.of("tpch", "tpch-data")); // TpchIT covers these.
        assertThat(cases().stream().map(ExampleCase::job).collect(Collectors.toSet()))
                .isEqualTo(all);
    }

    @ParameterizedTest
    @MethodSource("cases")
    @Slow
    void bothGiveTheSame(ExampleCase each) throws Exception {
        JobDefinition definition = each.definition();
        Path base = Files.createDirectory(directory.resolve("in"));
        LocalRun local = LocalRun.of(definition);
        new TreeMap<>(each.arguments()).forEach(local::arg);
        for (String input : each.inputs().stream().distinct().toList()) {
            String name = input.substring(input.indexOf('=') + 1);
            byte[] content = name.equals("records")
                    ? "b1\nb0\na9\na3\n".getBytes(UTF_8)
                    : Files.readAllBytes(ExampleCase.DATA.resolve(name));
            Files.createDirectories(base.resolve(name).getParent());
            Files.write(base.resolve(name), content);
            local.file(input, content);
        }

        EngineRun engine = new EngineRun(Files.createDirectory(directory.resolve("run")), 1, 100)
                .run(definition, each.arguments(), base, each.inputs().toArray(String[]::new));

        if (each.job().equals("distinct")) { // It promises no order.
            assertThat(new String(engine.bytes(), UTF_8).lines())
                    .containsExactlyInAnyOrderElementsOf(local.run().output());
        } else {
            assertThat(local.run().bytes()).isEqualTo(engine.bytes());
        }
    }
}
