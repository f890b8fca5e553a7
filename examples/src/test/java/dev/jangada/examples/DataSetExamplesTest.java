package dev.jangada.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.JobDefinition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the record-based examples with direct computations, on sample and generated data. */
class DataSetExamplesTest {
    private static final Path SAMPLES = Path.of("data").toAbsolutePath();
    private static final long SEED = 1800;

    @TempDir
    private Path directory;

    private List<String> run(JobDefinition job, Map<String, String> arguments, Path base, String... inputs)
            throws Exception {
        Path place = Files.createTempDirectory(directory, "run");
        return new EngineRun(place, 3, 50).run(job, arguments, base, inputs).sortedLines();
    }

    @Test
    void distinctKeepsEachLineOnce() throws Exception {
        assertThat(run(new Distinct(), Map.of(), SAMPLES, "visits.tsv", "users.tsv"))
                .isEqualTo(List.of("visits.tsv", "users.tsv").stream()
                        .flatMap(file -> lines(SAMPLES.resolve(file)).stream())
                        .sorted()
                        .toList());
        Files.writeString(directory.resolve("twice"), "b\na\n\nb\n\nb");
        assertThat(run(new Distinct(), Map.of(), directory, "twice")).containsExactly("", "a", "b");
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void sessionsEndWithALongPause() throws Exception {
        assertThat(run(new Sessions(), Map.of(), SAMPLES, "visits.tsv"))
                .containsExactly(
                        "ana\t1000\t1600\t2",
                        "ana\t4000\t4100\t2",
                        "bob\t1010\t1010\t1",
                        "bob\t9000\t9000\t1",
                        "eve\t2000\t2000\t1",
                        "zoe\t5000\t5000\t1");
        assertThat(run(new Sessions(), Map.of("gap", "2400"), SAMPLES, "visits.tsv"))
                .contains("ana\t1000\t4100\t4");
    }

    @Test
    void thereIsASessionForEachLongPauseAndOneMore() throws Exception {
        Random random = new Random(SEED);
        TreeMap<String, List<Long>> times = new TreeMap<>();
        StringBuilder visits = new StringBuilder("eve\t/\t" + Long.MAX_VALUE + "\neve\t/\t" + Long.MIN_VALUE + "\n");
        for (int i = 0; i < 500; i++) {
            String user = "u" + random.nextInt(5);
            long time = random.nextInt(1_000);
            times.computeIfAbsent(user, absent -> new ArrayList<>()).add(time);
            visits.append(user).append("\t/\t").append(time).append('\n');
        }
        Files.writeString(directory.resolve("visits"), visits);
        Map<String, Long> expected = new TreeMap<>(Map.of("eve", 2L));
        times.forEach((user, all) -> {
            List<Long> sorted = all.stream().sorted().toList();
            long pauses = 0;
            for (int i = 1; i < sorted.size(); i++) {
                pauses += sorted.get(i) - sorted.get(i - 1) > 10 ? 1 : 0;
            }
            expected.put(user, pauses + 1);
        });

        assertThat(run(new Sessions(), Map.of("gap", "10"), directory, "visits").stream()
                        .collect(Collectors.groupingBy(line -> line.split("\t")[0], Collectors.counting())))
                .isEqualTo(expected);
    }

    @Test
    void eachCountryHasTheLinesOfItsUsers() throws Exception {
        Random random = new Random(SEED);
        StringBuilder users = new StringBuilder();
        TreeMap<String, List<String>> expected = new TreeMap<>();
        for (int i = 0; i < 500; i++) {
            String country = "C " + random.nextInt(30);
            String line = "user" + random.nextInt(100) + "\t" + country;
            users.append(line).append('\n');
            expected.computeIfAbsent(country, absent -> new ArrayList<>()).add(line);
        }
        Files.writeString(directory.resolve("users"), users);

        EngineRun run =
                new EngineRun(directory.resolve("run"), 3, 1_000).run(new ByCountry(), Map.of(), directory, "users");

        TreeMap<String, List<String>> written = new TreeMap<>();
        for (Path part : run.partFiles()) {
            String country =
                    directory.resolve("run/out").relativize(part).getName(0).toString();
            written.computeIfAbsent(country, absent -> new ArrayList<>()).addAll(Files.readAllLines(part));
        }
        assertThat(written).isEqualTo(expected);
        assertThat(run(new ByCountry(), Map.of(), SAMPLES, "users.tsv"))
                .isEqualTo(lines(SAMPLES.resolve("users.tsv")).stream().sorted().toList());
    }
}
