package dev.jangada.integration.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.integration.jobs.TableJobs;
import dev.jangada.integration.support.Previews;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract for jobs that read and write any storage, on a cluster of processes whose leaders and workers fail. */
@LongForm
@Tag("processes")
abstract class StorageFaults {

    private static final int PARTS = 2;
    private static final int MAX_STEPS = 20;

    abstract JangadaCluster cluster();

    /** Returns a path in the storage. The directory {@code in} contains {@link Commands#texts}. */
    abstract String path(String name);

    /** Returns the environment that a command needs to reach the storage. */
    abstract Map<String, String> environment();

    /** Returns the method that a publisher calls after each step. */
    abstract String afterStep();

    /**
     * Returns the sorted names in a directory, as another program sees them in one listing. Omits names that begin with
     * a dot.
     */
    abstract List<String> list(String directory) throws IOException;

    abstract String read(String file) throws IOException;

    /** Returns whether a listing without {@code _SUCCESS} may show parts in this storage. */
    abstract boolean showsUnfinishedOutputs();

    @ParameterizedTest
    @ValueSource(strings = {"wordcount", "sort"})
    void jobRunsEmbeddedAndOnTheCluster(String program) throws Exception {
        commands().succeed("run", program, path("in"), "--output", path(program + "-embedded"));
        assertOutput(program, program + "-embedded");
        submit(program, program).await(Timeouts.LONG);
        assertOutput(program, program);
    }

    @Test
    void previewShowsWhatCatPrints() throws Exception {
        String id = cluster()
                .client()
                .run(Job.of(TableJobs.Sales.class).output(path("sales")))
                .id();

        Previews.assertShows(Previews.fetch(cluster(), id), commands().succeed("cat", path("sales")));
    }

    /** Replaces an existing output, because that includes all steps of publishing a new one. */
    @Test
    void leaderIsKilledAtEachStepOfPublishingWhileAWatcherLists() throws Exception {
        AtomicBoolean isOver = new AtomicBoolean();
        FutureTask<Set<List<String>>> watcher = new FutureTask<>(() -> {
            Set<List<String>> seen = new HashSet<>();
            await().forever().pollInterval(Duration.ofMillis(20)).until(() -> !seen.add(list("led")) && isOver.get());
            return seen;
        });
        new Thread(watcher).start();
        List<String> old;
        try {
            submit("sort", "led").await(Timeouts.LONG);
            old = list("led");
            List<Hook> steps =
                    IntStream.rangeClosed(1, MAX_STEPS).mapToObj(this::step).toList();
            steps.forEach(this::hook);
            JobHandle job = submit("wordcount", "led");
            assertThat(killLeaders(job, steps)).isBetween(11, MAX_STEPS - 1);
            job.await(Timeouts.LONG);
        } finally {
            isOver.set(true);
        }
        assertOutput("wordcount", "led");
        List<String> fresh = list("led");
        List<String> allowed = showsUnfinishedOutputs()
                ? Stream.concat(old.stream(), fresh.stream()).toList()
                : List.of();
        for (List<String> seen : watcher.get()) {
            if (seen.contains("_SUCCESS")) {
                assertThat(List.of(old, fresh)).contains(seen);
            } else {
                assertThat(seen).isSubsetOf(allowed);
            }
        }
    }

    private int killLeaders(JobHandle job, List<Hook> steps) {
        int kills = 0;
        for (Hook step : steps) {
            cluster()
                    .awaitThat(
                            "the next step",
                            () -> heldAt(step).isPresent() || job.status().isTerminal());
            if (heldAt(step).isPresent()) {
                cluster().restart(cluster().leader());
                cluster().awaitHealthy();
                release(step);
                kills++;
            }
        }
        return kills;
    }

    @Test
    void publisherThatWakesUpAfterALaterJobChangesNothing() throws Exception {
        submit("sort", "late").await(Timeouts.LONG);
        Hook step = step(1);
        hook(step);
        JobHandle job = submit("sort", "late");
        String late = awaitHeld(step);
        Hook end = Hook.note("dev.jangada.worker.task.AttemptRunner#closeLog", Hook.Position.EXIT);
        cluster().hook(late, end);
        cluster().pause(late);
        release(step);
        job.await(Timeouts.LONG);
        submit("wordcount", "late").await(Timeouts.LONG);
        cluster().resume(late);
        cluster().awaitReached(late, end);
        assertOutput("wordcount", "late");
    }

    /** A cluster admits one job per output at a time, so the competing job has its own cluster. */
    @Test
    void ofTwoJobsWithOneOutputTheSlowerFails() throws Exception {
        Hook publish = Hook.pause("dev.jangada.worker.task.AttemptRunner#publish", Hook.Position.ENTRY);
        hook(publish);
        JobHandle job = cluster().client().submit(job("sort", "raced"));
        awaitHeld(publish);
        commands().succeed("run", "wordcount", path("in"), "--output", path("raced"));
        release(publish);
        cluster().awaitThat("the job ends", () -> job.status().isTerminal());
        assertThat(job.status().state()).isEqualTo(JobState.FAILED);
        assertThat(job.status().reason()).contains("raced", "run the job again");
        assertOutput("wordcount", "raced");
    }

    @Test
    void crawlFetchesEachPageOnceThoughItsWorkerDies() throws Exception {
        List<String> requests = Collections.synchronizedList(new ArrayList<>());
        HttpServer site = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        site.createContext("/", exchange -> {
            requests.add(exchange.getRequestURI().toString());
            exchange.getResponseHeaders().add("Content-Type", "text/html");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("<a href=/a>a</a> <a href=/b>b</a>".getBytes(UTF_8));
            exchange.close();
        });
        site.start();
        try {
            Hook fetched = Hook.pause("dev.jangada.examples.web.WebHost#page", Hook.Position.EXIT);
            hook(fetched);
            Path begin = Files.writeString(
                    cluster().data().resolve("begin"),
                    "http://localhost:" + site.getAddress().getPort());
            JobHandle job = cluster()
                    .client()
                    .submit(Job.builtIn("crawl")
                            .input(begin)
                            .output(path("crawl"))
                            .arg("delay", "0"));
            cluster().restart(awaitHeld(fetched));
            release(fetched);
            job.await(Timeouts.LONG);
            assertThat(lines("crawl/pages")).hasSize(3);
            assertThat(requests).containsExactly("/robots.txt", "/", "/a", "/b");
        } finally {
            site.stop(0);
        }
    }

    private Commands commands() {
        return new Commands(cluster().data(), environment());
    }

    private Job job(String program, String output) {
        return Job.builtIn(program)
                .input(path("in"))
                .output(path(output))
                .reducers(PARTS)
                .withoutSpeculation();
    }

    final JobHandle submit(String program, String output) {
        return cluster().client().submit(job(program, output).overwrite());
    }

    final Hook step(int number) {
        return Hook.pause(afterStep(), Hook.Position.ENTRY).onTime(number);
    }

    final void hook(Hook hook) {
        cluster().workers().forEach(worker -> cluster().hook(worker, hook));
    }

    final void release(Hook hook) {
        cluster().workers().forEach(worker -> cluster().release(worker, hook));
    }

    private Optional<String> heldAt(Hook hook) {
        return cluster().workers().stream()
                .filter(worker -> cluster().cluster().hooks(worker).timesReached(hook) > 0)
                .findFirst();
    }

    final String awaitHeld(Hook hook) {
        cluster().awaitThat("a worker reaches " + hook, () -> heldAt(hook).isPresent());
        return heldAt(hook).orElseThrow();
    }

    /** Compares the output with a result computed without Jangada. */
    final void assertOutput(String program, String output) throws IOException {
        Stream<String> expected = Commands.texts().stream().flatMap(text -> new String(text, UTF_8).lines());
        List<String> lines = lines(output);
        if (program.equals("wordcount")) {
            expected = expected
                    .flatMap(Pattern.compile(" ")::splitAsStream)
                    .filter(word -> !word.isEmpty())
                    .collect(Collectors.groupingBy(word -> word, Collectors.counting()))
                    .entrySet()
                    .stream()
                    .map(count -> count.getKey() + "\t" + count.getValue());
            Collections.sort(lines);
        }
        assertThat(lines).isEqualTo(expected.sorted().toList());
        assertThat(list(output)).contains("_SUCCESS", "_manifest");
    }

    private List<String> lines(String output) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String name : list(output)) {
            if (!name.startsWith("_")) {
                read(output + "/" + name).lines().forEach(lines::add);
            }
        }
        return lines;
    }
}
