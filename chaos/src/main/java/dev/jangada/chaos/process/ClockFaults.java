package dev.jangada.chaos.process;

import static dev.jangada.chaos.fault.FaultKind.CLOCK;

import dev.jangada.chaos.cluster.FakeClock;
import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.Variant;
import dev.jangada.chaos.mix.BrokenJob;
import dev.jangada.chaos.system.Poll;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Sets the wall clock of a node off by days, while a job is held. Used by one thread. */
final class ClockFaults {
    private static final Duration OFFSET = Duration.ofDays(2);

    /** Much longer than a fault, and much shorter than {@link #OFFSET}. */
    private static final Duration HOLD = Duration.ofHours(12);

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ProcessCluster cluster;
    private final Path data;

    ClockFaults(ProcessCluster cluster, Path data) {
        this.cluster = cluster;
        this.data = data;
    }

    List<Variant> variants() {
        return List.of(
                new Variant(CLOCK, "ahead", (random, roles) -> shiftClock(roles.node(random), OFFSET)),
                new Variant(CLOCK, "behind", (random, roles) -> shiftClock(roles.node(random), OFFSET.negated())));
    }

    /**
     * Restarts a node with a wrong clock, and lets it lead if it is a master. Healing restarts it with the correct
     * time, so its clock jumps twice.
     */
    private Optional<Injection> shiftClock(String node, Duration offset) throws IOException {
        Optional<FakeClock> clock = FakeClock.in(cluster.directory().resolve(node + ".clock"));
        if (clock.isEmpty()) {
            return Optional.empty();
        }
        String held = holdJob();
        clock.get().set(offset);
        cluster.overrideOptions(node, clock.get()::on);
        restart(node);
        boolean leads = cluster.masters().contains(node) && Poll.until(() -> lead(node), TIMEOUT.dividedBy(3));
        return Optional.of(new Injection(
                node + " is restarted with a clock offset of " + offset.toDays() + " days"
                        + (leads ? ", and leads" : ""),
                Impact.on(node),
                () -> {
                    cluster.resetOptions(node);
                    restart(node);
                    cancel(held);
                },
                () -> checkHeld(held)));
    }

    /** Submits a job that fails, waits until it is held, and returns its id. */
    private String holdJob() throws IOException {
        Path input = Files.writeString(data.resolve("held-input.txt"), "a line\n");
        try (Jangada client = connect()) {
            JobHandle job = client.submit(Job.of(BrokenJob.class)
                    .named("held")
                    .input(input.toString())
                    .output(data.resolve("held-output").toString())
                    .holdAfter(Duration.ZERO)
                    .holdFor(HOLD)
                    .deadline(HOLD));
            boolean unused = Poll.until(() -> job.status().state() == JobState.HELD, TIMEOUT);
            return job.id();
        }
    }

    private boolean lead(String master) {
        try (MasterClient client = new MasterClient(MasterAddresses.parse(cluster.masterAddresses()), TIMEOUT)) {
            return client.transferLeadership(master).equals(master);
        } catch (JangadaException e) {
            return false; // It is still starting, or its clock is before the start of its certificate.
        }
    }

    private Optional<String> checkHeld(String job) {
        try (Jangada client = connect()) {
            return Optional.of(client.job(job).status())
                    .filter(status -> status.state() == JobState.FAILING || status.isTerminal())
                    .map(status -> job + " was to be held for " + HOLD.toHours() + " hours, but is " + status.state());
        } catch (NoLeaderException e) {
            return Optional.empty(); // The only master is down. The checks of progress judge that.
        }
    }

    private void cancel(String id) {
        try (Jangada client = connect()) {
            JobHandle job = client.job(id);
            if (job.status().state() != JobState.FAILING && !job.status().isTerminal()) {
                job.cancel("the fault is over");
            }
            boolean unused = Poll.until(() -> job.status().isTerminal(), TIMEOUT);
        }
    }

    private Jangada connect() {
        return Jangada.connect(cluster.masterAddresses(), TIMEOUT);
    }

    private void restart(String node) {
        cluster.kill(node);
        cluster.launch(node);
    }
}
