package dev.jangada.chaos.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.chaos.check.CheckResults;
import dev.jangada.chaos.check.CostLedger;
import dev.jangada.chaos.check.CostMeter;
import dev.jangada.chaos.check.FaultCost;
import dev.jangada.chaos.check.MachineLoad;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.Roles;
import dev.jangada.chaos.inject.NetworkFaults;
import dev.jangada.chaos.mix.LinkGraph;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.StageProgress;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/**
 * Runs PageRank on a healthy cluster, injects a fault in its second iteration, and measures the cost. Used by one
 * thread.
 */
final class PageRankTrial implements AutoCloseable {

    /** A fault that blocks the job is healed after this time. Other faults last until the job has ended. */
    private static final Duration OUTAGE = Duration.ofSeconds(20);

    private final TestBedCluster cluster;
    private final int rounds;
    private final Path input;
    private final LinkGraph graph;
    private final Jangada client;
    private final MasterClient masters;
    private int runs;

    /** Injects a fault. */
    @FunctionalInterface
    interface Fault {
        Optional<Injection> begin(NetworkFaults network, Roles roles) throws IOException;
    }

    /**
     * The result of one run.
     *
     * @param parts the output, by file name
     * @param recovery the longest time after the fault in which a client saw no task finish
     * @param violations the losses that the fault does not explain
     */
    record Outcome(
            JobStatus job,
            Map<String, String> parts,
            Duration recovery,
            FaultCost cost,
            List<CheckResults.Violation> violations) {}

    PageRankTrial(TestBedCluster cluster, int pages, int rounds) throws IOException {
        this.cluster = cluster;
        this.rounds = rounds;
        this.input = cluster.data().resolve("links");
        this.graph = LinkGraph.write(input, pages, new Random(1));
        this.client = Jangada.connect(cluster.masterAddresses());
        this.masters = new MasterClient(MasterAddresses.parse(cluster.masterAddresses()), Timeouts.LONG);
    }

    /** Fails unless the job succeeds with the right ranks. */
    Outcome run(Fault fault) throws Exception {
        assertThat(cluster.health().awaitHealthy(Timeouts.LONG)).isEmpty();
        CheckResults findings = new CheckResults(violation -> {});
        CostLedger ledger = new CostLedger(findings, new MachineLoad(() -> 0));
        CostMeter meter = new CostMeter(masters, ledger, () -> Duration.ZERO);
        Path output = cluster.data().resolve("ranks-" + ++runs);
        Roles roles = awaitLeader(cluster);
        JobHandle job = client.submit(
                LinkGraph.pageRank(rounds, 4).withoutSpeculation().input(input).output(output));
        poll("the second round begins", () -> isPastFirstRound(job.status()));

        Injection injection = fault.begin(new NetworkFaults(cluster), roles).orElseThrow();
        Set<String> touched = injection.impact().touched();
        ledger.began(
                injection.description(),
                cluster.workers().stream().filter(touched::contains).collect(Collectors.toSet()),
                Impact.Damage.ANY);
        Duration recovery = awaitEnd(job, injection);
        JobStatus end = job.await(Timeouts.LONG);
        assertThat(graph.ranksAfter(rounds).problem(output)).isEmpty();
        assertThat(cluster.health().awaitHealthy(Timeouts.LONG)).isEmpty();
        meter.read(List.of(job.id()));
        return new Outcome(end, parts(output), recovery, ledger.costs().get(0), findings.violations());
    }

    private static boolean isPastFirstRound(JobStatus job) {
        assertThat(job.isTerminal()).as("ended before the fault: %s", job).isFalse();
        return job.steps()
                .flatMap(JobStatus.Steps::iteration)
                .filter(round -> round.number() > 1)
                .isPresent();
    }

    /** Heals the fault, and returns the longest stall. */
    private Duration awaitEnd(JobHandle job, Injection injection) throws Exception {
        boolean canEnd = injection.impact().isSlowdown()
                || injection.impact().allowsProgress(cluster.masters(), cluster.workers());
        long healAt = System.nanoTime() + OUTAGE.toNanos();
        Stalls stalls = new Stalls(job);
        try {
            poll(
                    job.id() + " ends while " + injection.description(),
                    () -> stalls.seesEnd() || (!canEnd && System.nanoTime() > healAt));
        } finally {
            injection.heal();
        }
        poll(job.id() + " ends", () -> stalls.hasEnded || stalls.seesEnd());
        return Duration.ofNanos(stalls.longestNanos);
    }

    static void poll(String what, Callable<Boolean> condition) {
        polling(what).until(condition);
    }

    /** Retries, because on a busy machine a single query may time out on all masters. */
    static Roles awaitLeader(TestBedCluster cluster) {
        return polling("a master leads")
                .until(cluster.health()::roles, roles -> roles.leader().isPresent());
    }

    static ConditionFactory polling(String what) {
        return await(what)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .atMost(Timeouts.LONG)
                .ignoreExceptionsInstanceOf(JangadaException.class);
    }

    /** Measures the times between finished tasks. */
    private static final class Stalls {
        private final JobHandle job;
        private long lastNanos = System.nanoTime();
        private long longestNanos;
        private String step = "";
        private int finished;
        private boolean hasEnded;

        Stalls(JobHandle job) {
            this.job = job;
        }

        boolean seesEnd() {
            JobStatus status = job.status();
            String nowStep = status.steps().map(JobStatus.Steps::id).orElse("");
            int nowFinished =
                    status.stages().stream().mapToInt(StageProgress::committed).sum();
            long now = System.nanoTime();
            longestNanos = Math.max(longestNanos, now - lastNanos);
            if (!nowStep.equals(step) || nowFinished > finished) {
                lastNanos = now;
            }
            step = nowStep;
            finished = nowFinished;
            hasEnded = status.isTerminal();
            return hasEnded;
        }
    }

    private static Map<String, String> parts(Path output) throws IOException {
        Map<String, String> parts = new TreeMap<>();
        try (Stream<Path> files = Files.list(output)) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().startsWith("part-")) {
                    parts.put(file.getFileName().toString(), Files.readString(file));
                }
            }
        }
        return parts;
    }

    @Override
    public void close() {
        client.close();
        masters.close();
    }
}
