package dev.jangada.chaos.mix;

import dev.jangada.chaos.check.Expectation;
import dev.jangada.chaos.check.Expectation.OutputCheck;
import dev.jangada.client.Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * Generates the jobs of a chaos run: word count, sort, a map-only filter, batches of small jobs, a cancelled job, a
 * failing job, a nondeterministic job, and a seven-step PageRank.
 *
 * <p>Thread-safe. Apart from the numbers in their names, the jobs depend only on the caller's {@link Random}.
 */
public final class JobMix {
    private static final int LARGE_BYTES = 4 << 20;
    private static final int MIDDLE_BYTES = 3 << 19;
    private static final int SMALL_BYTES = 4_000;
    private static final int SMALL_ONES = 4;
    private static final int CANCELLED_WITHIN_MILLIS = 4_000;
    private static final int PAGES = 5_000;
    private static final int ROUNDS = 2;
    private static final String PATTERN = "word7[0-9]* ";

    private final Path data;
    private final AtomicInteger number = new AtomicInteger();
    private final InputText large;
    private final InputText middle;
    private final InputText small;
    private final OutputCheck largeCounts;
    private final OutputCheck smallCounts;
    private final OutputCheck sorted;
    private final OutputCheck matching;
    private final Path links;
    private final OutputCheck ranks;

    /**
     * Writes the input files.
     *
     * @param data the directory for inputs and outputs
     */
    public JobMix(Path data, long seed) throws IOException {
        this.data = data;
        Random random = new Random(seed);
        Path inputs = Files.createDirectories(data.resolve("in"));
        Files.createDirectories(outputs());
        large = InputText.write(inputs.resolve("large.txt"), LARGE_BYTES, random);
        middle = InputText.write(inputs.resolve("middle.txt"), MIDDLE_BYTES, random);
        small = InputText.write(inputs.resolve("small.txt"), SMALL_BYTES, random);
        largeCounts = OutputChecks.counts(large.counts());
        smallCounts = OutputChecks.counts(small.counts());
        sorted = OutputChecks.text(middle.sorted());
        matching = OutputChecks.text(middle.matching(Pattern.compile(PATTERN).asPredicate()));
        links = inputs.resolve("links.tsv");
        ranks = LinkGraph.write(links, PAGES, random).ranksAfter(ROUNDS);
    }

    /** Returns the directory of the outputs. */
    public Path outputs() {
        return outputs(data);
    }

    /** Returns the directory of the outputs under a data directory. */
    public static Path outputs(Path data) {
        return data.resolve("out");
    }

    /** Returns one or more random jobs to run concurrently. */
    public List<MixedJob> draw(Random random) {
        boolean twice = random.nextInt(4) == 0;
        return switch (random.nextInt(13)) {
            case 0, 1 ->
                List.of(job("count", Job.builtIn("wordcount").reducers(3), large.file(), success(largeCounts), twice));
            case 2, 3 -> List.of(job("sort", Job.builtIn("sort").reducers(3), middle.file(), success(sorted), twice));
            case 4, 5 ->
                List.of(job(
                        "grep", Job.builtIn("grep").arg("pattern", PATTERN), middle.file(), success(matching), twice));
            case 6 -> smallOnes();
            case 7 -> List.of(cancelled(random));
            case 8 -> List.of(job("broken", Job.of(BrokenJob.class), small.file(), Expectation.failure(), twice));
            case 9, 10, 11 -> List.of(job("pagerank", LinkGraph.pageRank(ROUNDS, 3), links, success(ranks), twice));
            default ->
                List.of(job(
                        "random",
                        Job.of(RandomKeys.class).reducers(2),
                        large.file(),
                        success(OutputChecks.total(large.lines().size())),
                        twice));
        };
    }

    /** Returns a very small job that shows whether the cluster works. */
    public MixedJob probe() {
        return job("probe", Job.builtIn("wordcount"), small.file(), success(smallCounts), false);
    }

    private List<MixedJob> smallOnes() {
        List<MixedJob> jobs = new ArrayList<>();
        for (int i = 0; i < SMALL_ONES; i++) {
            jobs.add(job("small", Job.builtIn("wordcount"), small.file(), success(smallCounts), false));
        }
        return jobs;
    }

    private MixedJob cancelled(Random random) {
        MixedJob job = job("cancelled", Job.builtIn("wordcount"), large.file(), Expectation.cancelled(), false);
        Duration after = Duration.ofMillis(random.nextInt(CANCELLED_WITHIN_MILLIS));
        return new MixedJob(job.job(), job.output(), job.expectation(), Optional.of(after), false);
    }

    private static Expectation success(OutputCheck output) {
        return Expectation.success(output);
    }

    private MixedJob job(String kind, Job job, Path input, Expectation expectation, boolean twice) {
        String name = kind + "-" + number.incrementAndGet();
        Path output = outputs().resolve(name);
        Job complete = job.named(name)
                .token(name)
                .deadline(Duration.ofHours(12)) // Only a wrong clock can make it pass.
                .holdFor(Duration.ZERO) // Nobody resumes a failed job of the mix, so it must end.
                .input(input.toString())
                .output(output.toString());
        return new MixedJob(complete, output, expectation, Optional.empty(), twice);
    }
}
