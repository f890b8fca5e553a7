package dev.jangada.integration.program;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.hook.Hook.Position;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.Stage;
import dev.jangada.client.WorkerStatus;
import dev.jangada.client.internal.shipping.JobSettings;
import dev.jangada.integration.support.Parts;
import dev.jangada.integration.support.WebSite;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each built-in job twice: embedded, and on a cluster whose leader and workers are killed during the job. Both
 * runs must write the same parts, and the parts must match the reference implementations.
 */
@Tag("processes")
@LongForm
class ProgramsIT {
    private static final Path EXAMPLES =
            Path.of("../../examples").toAbsolutePath().normalize();
    private static final String DATA = EXAMPLES.resolve("data") + "/";
    private static final int PAGES = 200;

    /** The number of jobs that share one fault. */
    private static final int BATCH = 4;

    /** The slots of a worker. The paused reduce tasks of a batch leave some free for its remaining map tasks. */
    private static final int SLOTS = BATCH + 1;

    /** Pauses a master after a step has begun and before any of its tasks is assigned. */
    private static final Hook STEP_BEGINS = Hook.pause("dev.jangada.core.state.EventApplier#stepBegan", Position.EXIT);

    private static final Hook MAP = Hook.pause("dev.jangada.worker.task.MapAttempt#run", Position.ENTRY);
    private static final Hook REDUCE = Hook.pause("dev.jangada.worker.task.ReduceAttempt#run", Position.ENTRY);

    /**
     * The point in a job at which the processes are killed.
     *
     * @param step the number of the step
     * @param iteration the iteration of the loop, or 0 outside a loop
     * @param tasks hooks that pause the tasks at their start
     */
    private record Moment(int step, int iteration, List<Hook> tasks) {
        static final Moment IN_MAPS = new Moment(1, 0, List.of(MAP));
        static final Moment IN_REDUCES = new Moment(1, 0, List.of(REDUCE));
        static final Moment IN_SECOND_STEP = new Moment(2, 0, List.of(MAP, REDUCE));
        static final Moment IN_SECOND_ITERATION = new Moment(4, 2, List.of(MAP, REDUCE));
    }

    /** Jobs that are not listed have a single step with reduce tasks. */
    private static final Map<String, Moment> MOMENTS = Map.of(
            "grep", Moment.IN_MAPS,
            "by-country", Moment.IN_MAPS,
            "top-urls", Moment.IN_SECOND_STEP,
            "visits-by-country", Moment.IN_SECOND_STEP,
            "term-vector", Moment.IN_SECOND_STEP,
            "tf-idf", Moment.IN_SECOND_STEP,
            "pagerank", Moment.IN_SECOND_ITERATION,
            "kmeans", Moment.IN_SECOND_ITERATION);

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(3, 2).slots(SLOTS).inProcess();

    private static Jangada embedded;

    @BeforeAll
    static void startEmbedded() {
        embedded = Jangada.embedded();
    }

    @AfterAll
    static void stopEmbedded() {
        embedded.close();
    }

    private static List<String> programs(Predicate<Moment> isWanted) throws IOException {
        return Files.readAllLines(EXAMPLES.resolve("reference/cases.txt")).stream()
                .filter(line -> isWanted.test(moment(job(line))))
                .toList();
    }

    static List<String> programsWithSeveralSteps() throws IOException {
        return programs(moment -> moment.step() > 1);
    }

    /** Returns the programs with a single step, in batches that are paused at the same point. */
    static List<List<String>> batches() throws IOException {
        List<List<String>> batches = new ArrayList<>();
        for (Moment moment : List.of(Moment.IN_MAPS, Moment.IN_REDUCES)) {
            List<String> lines = programs(moment::equals);
            for (int first = 0; first < lines.size(); first += BATCH) {
                batches.add(lines.subList(first, Math.min(first + BATCH, lines.size())));
            }
        }
        return batches;
    }

    private static Moment moment(Job job) {
        return MOMENTS.getOrDefault(JobSettings.of(job).name(), Moment.IN_REDUCES);
    }

    /**
     * Parses a {@code jangada run} command line. It sets the number of reducers, because such small inputs would
     * otherwise run as one task.
     */
    private static Job job(String line) {
        List<String> words = Arrays.asList(line.replace("--arg ", "--arg:").split(" "));
        Job job = Job.builtIn(words.get(0)).reducers(2).withoutSpeculation();
        for (String word : words.subList(1, words.size())) {
            String[] pair = word.substring(word.indexOf(':') + 1).split("=", 2);
            if (word.startsWith("--arg:")) {
                job = job.arg(pair[0], pair[1]);
            } else {
                job = pair.length == 1 ? job.input(DATA + word) : job.input(pair[0], DATA + pair[1]);
            }
        }
        return job;
    }

    /** Both workers are killed, because each job must lose an attempt. */
    @ParameterizedTest
    @MethodSource("batches")
    void jobsWithOneStepMatchTheirReferencesAlthoughProcessesAreKilled(List<String> lines) throws IOException {
        List<Job> jobs = lines.stream().map(ProgramsIT::job).toList();
        Moment moment = moment(jobs.get(0));
        Stage stage = moment.equals(Moment.IN_MAPS) ? Stage.MAP : Stage.REDUCE;
        hold(moment);
        List<JobHandle> disturbed = jobs.stream()
                .map(job -> cluster.submit(job.output(output(job))))
                .toList();
        for (JobHandle job : disturbed) {
            cluster.awaitThat(
                    job.id() + " has a paused task",
                    () -> job.status().stages().stream().anyMatch(each -> each.stage() == stage && each.running() > 0));
        }
        cluster.awaitThat("a task is about to begin", () -> !holding(moment).isEmpty());

        killAndRestart(cluster.workers());

        disturbed.forEach(job -> assertWasDisturbed(job.await(Timeouts.LONG)));
        for (Job job : jobs) {
            assertOutput(job);
        }
    }

    @ParameterizedTest
    @MethodSource("programsWithSeveralSteps")
    void jobsMatchTheirReferencesAlthoughProcessesAreKilled(String line) throws IOException {
        Job job = job(line);
        Moment moment = moment(job);

        JobHandle disturbed = submitAndHold(job.output(output(job)), moment);
        JobStatus held = disturbed.status();
        assertThat(held.steps().map(JobStatus.Steps::number).orElse(1)).isEqualTo(moment.step());
        assertThat(iteration(held)).isEqualTo(moment.iteration());
        killAndRestart(holding(moment).subList(0, 1));

        assertWasDisturbed(disturbed.await(Timeouts.LONG));
        assertOutput(job);
    }

    private static Path output(Job job) {
        return cluster.data().resolve(JobSettings.of(job).name());
    }

    /** Compares a job's output with that of an embedded run, and with its reference. */
    private static void assertOutput(Job job) throws IOException {
        Path undisturbed = cluster.data().resolve(JobSettings.of(job).name() + "-undisturbed");
        embedded.run(job.output(undisturbed));
        assertThat(Parts.of(output(job))).as(JobSettings.of(job).name()).isEqualTo(Parts.of(undisturbed));
        assertThat(lines(Parts.of(output(job)).values()))
                .as(JobSettings.of(job).name())
                .isEqualTo(lines(List.of(Files.readString(EXAMPLES.resolve("reference/expected")
                        .resolve(JobSettings.of(job).name())))));
    }

    /** Submits the job, and returns when a task of a later step is paused at the given point. */
    private static JobHandle submitAndHold(Job job, Moment moment) {
        // All masters pause. Otherwise a new leader could finish the step before the workers have their hooks.
        Hook begins = STEP_BEGINS.onTime(moment.step() - 1);
        cluster.masters().forEach(master -> cluster.hook(master, begins));
        JobHandle submitted = cluster.submit(job);
        cluster.masters().forEach(master -> cluster.awaitReached(master, begins));
        hold(moment);
        cluster.masters().forEach(master -> cluster.release(master, begins));
        cluster.awaitThat("a task is about to begin", () -> !holding(moment).isEmpty());
        return submitted;
    }

    private static void hold(Moment moment) {
        cluster.workers().forEach(worker -> moment.tasks().forEach(task -> cluster.hook(worker, task)));
    }

    /** Returns the workers that have reached the given point. */
    private static List<String> holding(Moment moment) {
        return cluster.workers().stream()
                .filter(worker -> moment.tasks().stream()
                        .anyMatch(task -> cluster.cluster().hooks(worker).timesReached(task) > 0))
                .toList();
    }

    private static int iteration(JobStatus job) {
        return job.steps()
                .flatMap(JobStatus.Steps::iteration)
                .map(JobStatus.Iteration::number)
                .orElse(0);
    }

    /** Kills workers together with the leader, and releases the other paused processes. */
    private static void killAndRestart(List<String> workers) {
        String leader = cluster.leader();
        cluster.kill(leader);
        workers.forEach(cluster::kill);
        cluster.cluster().nodes().forEach(cluster::unhook);
        cluster.start(leader);
        workers.forEach(cluster::start);
    }

    private static void assertWasDisturbed(JobStatus job) {
        assertThat(job.failovers()).isPositive();
        // A step may be rolled back for a lost output before the worker's lease expires.
        assertThat(job.attempts().lost()
                        + job.steps().map(JobStatus.Steps::restarts).orElse(0))
                .isPositive();
    }

    /** Returns the sorted lines, with paths and floating-point numbers in the form that the references use. */
    private static List<String> lines(Collection<String> parts) {
        return parts.stream()
                .flatMap(String::lines)
                .map(line -> Arrays.stream(line.replace(DATA, "").split("\t", -1))
                        .map(column -> column.matches("-?[0-9]+[.][0-9]+(E-?[0-9]+)?")
                                ? Double.toString(Double.parseDouble(column))
                                : column)
                        .collect(Collectors.joining("\t")))
                .sorted()
                .toList();
    }

    /** A worker dies while its request for one page is unanswered. Only that page may be fetched twice. */
    @Test
    void crawlersFetchEachPageOnceWhateverIsKilled() throws Exception {
        try (WebSite site = new WebSite(PAGES, PAGES / 2)) {
            Path begin = Files.writeString(cluster.data().resolve("begin"), site.url(0));
            Path output = cluster.data().resolve("crawl");
            JobHandle crawl = cluster.submit(Job.builtIn("crawl")
                    .input(begin)
                    .output(output)
                    .arg("depth", String.valueOf(PAGES))
                    .arg("delay", "0")
                    .reducers(2)
                    .withoutSpeculation());
            cluster.awaitThat(
                    "the page is asked for, and nothing else runs", () -> site.isHolding() && busy().size() == 1);
            assertThat(iteration(crawl.status())).isGreaterThan(1);
            killAndRestart(busy().subList(0, 1));

            assertWasDisturbed(crawl.await(Timeouts.LONG));
            assertThat(lines(Parts.of(output.resolve("urls")).values()))
                    .isEqualTo(site.urls().map(url -> url + "\t200").sorted().toList());
            assertThat(lines(Parts.of(output.resolve("pages")).values())).hasSize(PAGES);
            assertThat(site.requests()).hasSize(PAGES + 2).doesNotHaveDuplicates();
        }
    }

    private static List<String> busy() {
        return cluster.client().workers().stream()
                .filter(worker -> worker.liveAttempts() > 0)
                .map(WorkerStatus::id)
                .toList();
    }
}
