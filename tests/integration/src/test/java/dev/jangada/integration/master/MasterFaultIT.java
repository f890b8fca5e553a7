package dev.jangada.integration.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.hook.Hook.Position;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.MastersStatus;
import dev.jangada.integration.support.GeneratedRuns;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests faults of masters. The masters take a snapshot and purge their log after every few entries. */
@Tag("processes")
class MasterFaultIT {
    private static final Duration SHORT = Duration.ofSeconds(2);
    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+).*");

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(3, 1)
            .slots(6)
            .inProcess()
            .launchedWith(options -> options.withVariable("JANGADA_SNAPSHOT_ENTRIES", "10"));

    private static final GeneratedRuns RUNS = new GeneratedRuns(cluster);

    @BeforeAll
    static void runUndisturbed() {
        RUNS.undisturbed();
    }

    /** Returns the index of the first entry that a master still has in its log. */
    private static long firstEntry(String master) {
        try (Stream<Path> files = Files.walk(cluster.cluster().home(master))) {
            return files.map(file -> SEGMENT.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .mapToLong(segment -> Long.parseLong(segment.group(1)))
                    .min()
                    .orElse(0);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list the log of " + master, e);
        }
    }

    private static long appliedIndex() {
        return cluster.client().masters().masters().stream()
                .mapToLong(MastersStatus.Master::appliedIndex)
                .max()
                .orElseThrow();
    }

    /** Runs jobs until every running master has purged the entries that exist now. */
    private static void purge() {
        long end = appliedIndex();
        cluster.awaitThat("the log up to entry " + end + " is deleted", () -> {
            cluster.client().run(Job.builtIn("noop").arg("tasks", "40"));
            return cluster.cluster().pids().keySet().stream()
                    .filter(cluster.masters()::contains)
                    .allMatch(master -> firstEntry(master) > end);
        });
    }

    @Test
    @LongForm
    @Tag("scenario:master-killed-in-snapshot-install")
    @Tag("scenario:master-behind-purge")
    void masterThatIsKilledWhileItInstallsASnapshotCatchesUp() {
        assertCatchesUpAfter("dev.jangada.master.ratis.storage.Snapshots#syncInstalled entry halt");
    }

    @ParameterizedTest
    @LongForm
    @ValueSource(
            strings = {
                "dev.jangada.master.ratis.CoordinatorStateMachine#pause entry halt",
                "dev.jangada.master.ratis.storage.Snapshots#loadLatest exit @2 halt"
            })
    void masterThatIsKilledJustBeforeOrAfterItInstallsASnapshotCatchesUp(String place) {
        assertCatchesUpAfter(place);
    }

    private static void assertCatchesUpAfter(String death) {
        Hook dies = Hook.parse(death);
        String follower = cluster.followers().get(0);
        cluster.kill(follower);
        purge();
        cluster.hook(follower, dies);
        cluster.start(follower);
        cluster.awaitReached(follower, dies);
        cluster.awaitThat(
                follower + " has ended", () -> cluster.cluster().pid(follower).isEmpty());
        cluster.unhook(follower);
        cluster.start(follower);
        cluster.awaitHealthy();
        JobHandle job = RUNS.start(dies.method());
        RUNS.awaitSame(dies.method(), job);
    }

    @Test
    @LongForm
    void jobsGoOnWhileSnapshotsAreWritten() {
        Hook waits = Hook.pause("dev.jangada.master.ratis.storage.Snapshots#write", Position.ENTRY);
        cluster.masters().forEach(master -> cluster.hook(master, waits));
        for (int job = 0; job < 3; job++) { // One job may write fewer than the ten entries that trigger a snapshot.
            cluster.client().run(Job.builtIn("noop").arg("tasks", "40"));
        }
        cluster.masters().forEach(master -> cluster.awaitReached(master, waits));
        cluster.client().run(Job.builtIn("noop").arg("tasks", "40"));
        cluster.masters().forEach(cluster::unhook);
        purge();
    }

    /** A running job also continues. */
    @Test
    @LongForm
    @Tag("scenario:client-retry-past-snapshot")
    @Tag("scenario:master-all-killed")
    void submitThatIsRepeatedAfterAllMastersStartedFromASnapshotIsTheSameJob() {
        Job first = RUNS.job("first").named("first").token("first");
        JobHandle submitted = cluster.submit(first);
        RUNS.awaitSame("first", submitted);
        JobHandle running = RUNS.startGated("all-killed");
        purge();
        cluster.masters().forEach(cluster::kill);
        cluster.masters().forEach(cluster::start);
        cluster.awaitHealthy();
        assertThat(cluster.client().submit(first).id()).isEqualTo(submitted.id());
        assertThat(cluster.client().jobs(0).stream().filter(job -> job.name().equals("first")))
                .hasSize(1);
        RUNS.openGate("all-killed");
        RUNS.awaitSame("all-killed", running);
    }

    private static void startDead() {
        cluster.cluster().dead().forEach(cluster::start);
    }

    /** Each new leader is killed as soon as it is elected, while a worker and a job wait for it. */
    @Test
    @Tag("scenario:master-new-leader-killed-thrice")
    void newLeaderIsKilledInItsRecoveryThreeTimes() {
        Hook dies = Hook.halt("dev.jangada.master.leader.LeaderTerm#register", Position.ENTRY);
        JobHandle job = RUNS.startGated("thrice");
        String leader = cluster.leader();
        cluster.masters().forEach(master -> cluster.hook(master, dies));
        cluster.kill(leader);
        for (int died = 0; died < 3; died++) {
            startDead();
            cluster.awaitThat(
                    "a new leader dies", () -> !cluster.cluster().dead().isEmpty());
        }
        cluster.masters().forEach(cluster::unhook);
        cluster.awaitThat("all masters run", () -> {
            startDead();
            return cluster.cluster().health().problems().isEmpty();
        });
        RUNS.openGate("thrice");
        assertThat(RUNS.awaitSame("thrice", job).failovers()).isPositive();
    }

    /** The remaining master acknowledges nothing. The job continues when the other masters return. */
    @Test
    @Tag("scenario:master-majority-lost")
    void jobGoesOnWhenAMajorityIsBack() {
        JobHandle job = RUNS.startGated("majority");
        String left = cluster.followers().get(0);
        List<String> lost = cluster.masters().stream()
                .filter(master -> !master.equals(left))
                .toList();
        lost.forEach(cluster::kill);
        try (Jangada client = Jangada.connect(cluster.cluster().masterAddress(left), SHORT)) {
            assertThatExceptionOfType(JangadaException.class)
                    .isThrownBy(() -> client.submit(Job.builtIn("noop")))
                    .matches(JangadaException::retryable);
        }
        lost.forEach(cluster::start);
        cluster.awaitHealthy();
        RUNS.openGate("majority");
        RUNS.awaitSame("majority", job);
    }

    @Test
    @LongForm
    @Tag("scenario:master-rolling-restart")
    void jobGoesThroughARestartOfEachMaster() {
        JobHandle job = RUNS.startGated("rolling");
        for (String master : cluster.masters()) {
            cluster.terminate(master);
            cluster.awaitThat(
                    master + " has ended", () -> cluster.cluster().pid(master).isEmpty());
            cluster.start(master);
            cluster.awaitHealthy();
        }
        RUNS.openGate("rolling");
        RUNS.awaitSame("rolling", job);
    }
}
