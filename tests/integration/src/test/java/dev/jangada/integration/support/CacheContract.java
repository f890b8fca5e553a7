package dev.jangada.integration.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.api.type.JsonValue;
import dev.jangada.common.CacheReport;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tier;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs one job with a cache through the command line, in some language. The job reads lines of numbers from {@code in},
 * and multiplies them by a factor. It counts them in the counter {@code seen}, and logs one byte for each call in
 * {@code calls}. After the cache, it applies a threshold and sums the rest by their last digit.
 */
public abstract class CacheContract {
    private static final int LINES = 20;

    @TempDir
    protected Path directory;

    private int factor = 3;
    private int threshold = 10;

    /** Writes the program, and returns the command that runs it. */
    protected abstract String program(int factor, int threshold) throws IOException;

    protected final UserShell shell() {
        return new UserShell(directory);
    }

    /**
     * The outcome of a job.
     *
     * @param calls how often the function before the cache has run
     */
    private record Run(Map<String, String> parts, long seen, long calls, long hits) {}

    private String command(String output, String cache) throws IOException {
        Files.writeString(directory.resolve("calls"), "");
        return program(factor, threshold) + " in --reduce-tasks=2 --json --overwrite --output=" + output + " " + cache;
    }

    private Run run(String output, String cache, String environment) throws IOException {
        shell().succeed(environment + command(output, cache) + " > status");
        Map<String, JsonValue> counters = Objects.requireNonNull(
                        JsonValue.parse(shell().read("status")).members().get("counters"))
                .members();
        ToLongFunction<String> count =
                name -> counters.containsKey(name) ? Long.parseLong(("" + counters.get(name)).replace("\"", "")) : 0;
        return new Run(
                Outputs.parts(directory.resolve(output)),
                count.applyAsLong("seen"),
                Files.size(directory.resolve("calls")),
                count.applyAsLong(CacheReport.HITS));
    }

    private Run cached() throws IOException {
        return run("out", "--cache=cache", "");
    }

    /** Writes a file whose length does not depend on its numbers. */
    private void write(String name, Random random) throws IOException {
        shell().write(
                        "in/" + name,
                        random.ints(LINES, 100, 1_000).mapToObj(n -> n + "\n").collect(Collectors.joining()));
    }

    private List<Path> filesOf(String name) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve(name))) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    @Test
    void onlyNewFilesAndChangedCodeAreComputed() throws IOException {
        Random random = new Random(1);
        for (int file = 0; file < 100; file++) {
            write("day%03d".formatted(file), random);
        }
        assertThat(cached().calls()).isEqualTo(100 * LINES);

        write("day100", random);
        assertThat(cached().calls()).isEqualTo(LINES);

        threshold = 500;
        Run onMoreSlots = run("out", "--cache=cache", "JANGADA_JAVA_OPTS=-XX:ActiveProcessorCount=5 ");
        assertThat(onMoreSlots.calls()).isZero();
        assertThat(onMoreSlots.hits()).isEqualTo(101);
        assertThat(onMoreSlots.seen()).isEqualTo(101 * LINES);
        assertThat(onMoreSlots.parts()).isEqualTo(run("plain", "", "").parts());
    }

    @Test
    @LongForm
    void clusterReusesWhatAnEmbeddedRunHasStored() throws IOException {
        write("a", new Random(1));
        Run embedded = cached();

        Run onCluster = run("out", "--cache=cache", """
                trap 'jangada cluster stop --dir cluster' EXIT
                export JANGADA_MASTERS=$(jangada cluster start --dir cluster --master-count 1 --worker-count 3 --slots 1)
                """);

        assertThat(onCluster.hits()).isOne();
        assertThat(onCluster.parts()).isEqualTo(embedded.parts());
    }

    static LongStream seeds() {
        return LongStream.range(0, Tier.isLongForm() ? 4 : 1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void outputAndCountersEqualThoseOfAFreshRun(long seed) throws Exception {
        Random random = new Random(seed * 1_000_003);
        for (int file = 0; file < 12; file++) {
            write("f" + file, random);
        }
        cached();
        List<Change> changes = new ArrayList<>();
        long hits = 0;
        for (int round = 0; round < (Tier.isLongForm() ? 12 : 2); round++) {
            if (changes.isEmpty()) {
                changes.addAll(List.of(Change.values()));
                Collections.shuffle(changes, random);
            }
            List<Change> applied = Stream.generate(changes::removeFirst)
                    .limit(Tier.isLongForm() ? 2 : 4)
                    .toList();
            for (Change change : applied) {
                apply(change, random);
            }

            Run warm = cached();
            Run fresh = run("fresh", "--cache=empty" + round, "");

            assertThat(warm.parts()).as("after %s", applied).isEqualTo(fresh.parts());
            assertThat(warm.seen())
                    .as("after %s", applied)
                    .isEqualTo(fresh.seen())
                    .isEqualTo(fresh.calls());
            hits += warm.hits();
        }
        assertThat(hits).isPositive();
    }

    private enum Change {
        ADD,
        REPLACE,
        REMOVE,
        EXCHANGE,
        EDIT_ABOVE,
        EDIT_BELOW,
        DAMAGE,
        KILL
    }

    private void apply(Change change, Random random) throws Exception {
        List<Path> inputs = new ArrayList<>(filesOf("in"));
        Collections.shuffle(inputs, random);
        switch (change) {
            case ADD -> write("f" + random.nextInt(1_000) + "-new", random);
            case REPLACE -> {
                FileTime time = Files.getLastModifiedTime(inputs.get(0));
                write(inputs.get(0).getFileName().toString(), random);
                Files.setLastModifiedTime(inputs.get(0), time);
            }
            case REMOVE -> Files.delete(inputs.get(0));
            case EXCHANGE -> Files.move(inputs.get(0), inputs.get(1), StandardCopyOption.REPLACE_EXISTING);
            case EDIT_ABOVE -> factor = factor == 3 ? 7 : 3;
            case EDIT_BELOW -> threshold = random.nextInt(2_000);
            case DAMAGE -> damage(random);
            case KILL -> killWhileStoring(random);
        }
    }

    /** Cuts, changes, deletes or misplaces about half of the files in the cache. */
    private void damage(Random random) throws IOException {
        byte[] previous = new byte[0];
        for (Path entry : filesOf("cache")) {
            byte[] bytes = Files.readAllBytes(entry);
            byte[] changed = bytes.clone();
            switch (bytes.length == 0 ? -1 : random.nextInt(8)) {
                case 0 -> Files.write(entry, Arrays.copyOf(bytes, random.nextInt(bytes.length)));
                case 1 -> {
                    changed[random.nextInt(bytes.length)] ^= 1;
                    Files.write(entry, changed);
                }
                case 2 -> Files.delete(entry);
                case 3 -> Files.write(entry, previous);
                default -> {}
            }
            previous = bytes;
        }
    }

    /** Kills all processes of a job that has new files to store, once it has computed some of them. */
    private void killWhileStoring(Random random) throws Exception {
        int files = 30;
        for (int file = 0; file < files; file++) {
            write("k" + file, random);
        }
        long calls = (long) LINES * (1 + random.nextInt(files / 2));
        Process job = shell().start(command("killed" + random.nextInt(), "--cache=cache"));
        await().atMost(Timeouts.LONG)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> Files.size(directory.resolve("calls")) >= calls || !job.isAlive());
        List<ProcessHandle> all =
                Stream.concat(Stream.of(job.toHandle()), job.descendants()).toList();
        all.forEach(ProcessHandle::destroyForcibly);
        job.waitFor();
    }
}
