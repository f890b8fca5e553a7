package dev.jangada.console.view.diagnosis;

import static dev.jangada.master.leader.SampleCluster.W1;
import static dev.jangada.master.leader.SampleCluster.W2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.Limits;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.journal.Observation;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.master.leader.SampleCluster;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.PeerLink;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.Reachability;
import dev.jangada.protocol.v1.Resources;
import dev.jangada.protocol.v1.ResponseHeader;
import dev.jangada.protocol.v1.Severity;
import dev.jangada.protocol.v1.StatusResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterDiagnosisTest {
    private static final Resources FULL = Resources.newBuilder()
            .setDiskBytes(100_000_000)
            .setDiskFreeBytes(4_000_000)
            .build();

    private final SampleCluster cluster = new SampleCluster();
    private final MasterInfo.Builder m1 = master("m1").setRole("LEADER");
    private final MasterInfo.Builder m2 = master("m2");
    private final MasterInfo.Builder m3 = master("m3");
    private final ResponseHeader.Builder header = ResponseHeader.newBuilder().setMaster("m1");

    private static MasterInfo.Builder master(String id) {
        return MasterInfo.newBuilder()
                .setId(id)
                .setAlive(true)
                .setRole("FOLLOWER")
                .setCommitIndex(5_000)
                .setAppliedIndex(5_000);
    }

    private StatusResponse status() {
        return ClusterDiagnosis.of(
                header.build(),
                cluster.state(),
                cluster.soft(),
                List.of(m1.build(), m2.build(), m3.build()),
                cluster.now());
    }

    private List<String> problems() {
        return status().getProblemsList().stream()
                .map(problem -> problem.getSeverity() + " " + problem.getKind() + " " + problem.getSubject())
                .toList();
    }

    @Test
    void healthyClusterReportsItsFailureTolerance() {
        cluster.start(cluster.job("ana", Map.of(), 3), 0, W2);

        assertThat(status().getSummary().getMessage())
                .isEqualTo("The cluster is healthy: 3 masters, 2 workers, 1 of 2 slots busy.");
        assertThat(status().getReadyTasks()).isEqualTo(2);
        assertThat(status().getMargins(0)).endsWith("masters that can fail: 1.");
        assertThat(status().getMargins(1))
                .isEqualTo("Losing worker w2 would cost the most: at least 1 task would run again.");
    }

    @Test
    void mastersAreLostOneByOne() {
        m3.setAlive(false);
        assertThat(status().getSummary().getMessage())
                .isEqualTo("Master m3 is unreachable: it is not running. Losing one more master stops the cluster.");

        header.setStale(true);
        assertThat(status().getSummary().getMessage()).startsWith("No leader responds, although a majority");

        m2.setAlive(false);
        assertThat(status().getSummary().getMessage()).contains("m1 does not reach m2 and m3");
        assertThat(status().getSummary().getSeverity()).isEqualTo(Severity.DOWN);
    }

    @Test
    void lagAndDisksAreNamedBeyondTheirThresholds() {
        m1.setSyncP50Seconds(0.1).setDiskWaitMillis(499);
        m2.setAppliedIndex(4_000);
        assertThat(problems()).isEmpty();

        m1.setSyncP50Seconds(0.2).setDiskWaitMillis(200);
        m2.setAppliedIndex(3_999);
        m3.setResources(FULL);
        cluster.measure(W1.worker(), FULL);
        assertThat(problems())
                .containsExactly(
                        "DEGRADED DISK_SLOW master/m1",
                        "DEGRADED MASTER_BEHIND master/m2",
                        "DEGRADED DISK_FULL master/m3",
                        "DEGRADED DISK_FULL worker/w1");
        assertThat(status().getSummary().getCommand()).isEqualTo("jangada masters transfer");
    }

    @Test
    void lostPreemptibleWorkerIsOnlyANotice() {
        WorkerId id = new WorkerId("pool-1");
        WorkerProfile profile = new WorkerProfile("h:2", "h", "/e", 1, "0", true, dev.jangada.api.Resources.NONE);
        cluster.apply(new Command.RegisterWorker(id, "process", profile, 0, List.of()));
        WorkerRef worker = cluster.state().worker(id).orElseThrow().ref();

        cluster.apply(new Command.FenceWorker(worker, WorkerLoss.silentFor(5_000)));

        assertThat(problems()).containsExactly("NOTICE WORKER_LOST worker/pool-1");
        assertThat(status().getProblems(0).getCommand()).isEmpty();
    }

    @Test
    void commandForALostWorkerKeepsItsDirectoryAsOneWord() {
        WorkerId id = new WorkerId("w3");
        WorkerProfile profile =
                new WorkerProfile("h:2", "h", "/my disk; id", 1, "0", false, dev.jangada.api.Resources.NONE);
        cluster.apply(new Command.RegisterWorker(id, "process", profile, 0, List.of()));
        WorkerRef worker = cluster.state().worker(id).orElseThrow().ref();

        cluster.apply(new Command.FenceWorker(worker, WorkerLoss.silentFor(5_000)));

        assertThat(status().getProblems(0).getCommand()).isEqualTo("jangada worker --id w3 --directory '/my disk; id'");
    }

    @Test
    void lostWorkerDegradesTheClusterUntilItIsRetired() {
        cluster.apply(new Command.FenceWorker(W1, WorkerLoss.silentFor(5_000)));
        assertThat(problems()).containsExactly("DEGRADED WORKER_LOST worker/w1");

        cluster.apply(new Command.RetireWorker(W1.worker()));
        assertThat(problems()).containsExactly("NOTICE WORKER_LOST worker/w1");
        assertThat(status().getSummary().getSeverity()).isEqualTo(Severity.HEALTHY);

        cluster.pass(25 * 3_600_000);
        assertThat(problems()).isEmpty();
    }

    @Test
    void workerFlapsAtItsThirdLossInAQuarterOfAnHour() {
        for (int i = 0; i < 3; i++) {
            assertThat(problems()).isEmpty();
            cluster.register(W1.worker());
        }
        assertThat(problems()).containsExactly("DEGRADED WORKER_FLAPPING worker/w1");

        cluster.pass(16 * 60_000);
        assertThat(problems()).isEmpty();
    }

    @Test
    void taskThatKillsItsWorkerIsBlamedInPlaceOfTheWorker() {
        Job job = cluster.job("ana", Map.of(), 1);
        for (int death = 1; death <= Limits.DEATHS_PER_TASK; death++) {
            cluster.pass(1_000);
            assignFirstReduce(job);
            cluster.register(W1.worker());
            if (death == Limits.DEATHS_BEFORE_ISOLATION) {
                assertThat(problems()).contains("NOTICE TASK_SUSPECTED job/" + job);
            }
        }
        Attempt last = assignFirstReduce(job);
        Failure description = new Failure(Failure.Kind.PERMANENT, "it reads partition 0 of the shuffle", "");
        cluster.apply(new Command.FailAttempt(last.id(), last.worker(), description));

        assertThat(problems()).containsExactly("NOTICE JOB_FAILED job/" + job);
        assertThat(status().getProblems(0).getMessage())
                .contains("task " + job + "/reduce/0 kills its workers", "it reads partition 0");
    }

    private Attempt assignFirstReduce(Job job) {
        TaskId task = new TaskId(job.id(), TaskKind.REDUCE, 0);
        WorkerRef worker = cluster.state().worker(W1.worker()).orElseThrow().ref();
        cluster.apply(new Command.AssignAttempt(task, worker, AssignmentReason.MAX_FREE_SLOTS));
        return job.task(task).orElseThrow().liveAttempts().get(0);
    }

    @Test
    void memoryQuotaIsReportedBeforeItIsUsedUp() {
        cluster.job("ana", Map.of(), 60_000);
        assertThat(problems()).isEmpty();

        cluster.job("bob", Map.of(), 50_000);
        assertThat(problems()).containsExactly("DEGRADED MASTER_MEMORY master");
        assertThat(status().getSummary().getMessage()).startsWith("Jobs use 54 of the 64 MiB");
    }

    private static void link(MasterInfo.Builder from, String to, Reachability result, long heldMillis) {
        from.addLinks(PeerLink.newBuilder()
                .setMaster(to)
                .setReachability(result)
                .setAgeMillis(1_500)
                .setHeldMillis(heldMillis));
    }

    private static void unreachable(MasterInfo.Builder master) {
        master.setAlive(false).setRole("UNREACHABLE").setApiAddress(master.getId() + ":7102");
    }

    private void assertNoRemovalIsAdvised() {
        assertThat(status().getProblemsList())
                .extracting(Problem::getCommand)
                .noneMatch(command -> command.matches("jangada (masters (replace|remove|recover)|workers drain).*"));
    }

    @Test
    void silentMasterIsNotSaidToHaveStopped() {
        unreachable(m3);
        link(m1, "m3", Reachability.NO_ANSWER, 9_000);
        link(m2, "m3", Reachability.NO_ANSWER, 9_000);

        assertThat(status().getSummary().getMessage())
                .isEqualTo("Master m3 is unreachable: m1 and m2 get no answer at m3:7102. Losing one more master"
                        + " may stop the"
                        + " cluster.");
        assertNoRemovalIsAdvised();

        m3.setAnswersCaller(true);
        assertThat(status().getSummary().getMessage())
                .startsWith("Master m3 is unreachable: m1 and m2 get no answer at m3:7102, although it is running and"
                        + " answers this client.");
        assertThat(status().getSummary().getRemedy()).contains("Do not replace it");
    }

    @Test
    void masterHasStoppedOnlyIfItsHostRefusesEverybody() {
        unreachable(m3);
        link(m1, "m3", Reachability.CONNECTION_REFUSED, 0);
        link(m2, "m3", Reachability.REACHED, 60_000); // m2 has not called since m1 was first refused
        assertThat(status().getSummary().getMessage()).startsWith("Master m3 is unreachable: it is not running");

        link(m1.clearLinks(), "m3", Reachability.CONNECTION_REFUSED, 9_000);
        assertThat(status().getSummary().getMessage())
                .startsWith("Master m3 is unreachable: m1 is")
                .contains("is running and answers m2");
    }

    @Test
    void isolatedMasterDoesNotClaimThatThereIsNoLeader() {
        header.setStale(true).setMaster("m3");
        m3.setRole("CANDIDATE");
        unreachable(m1);
        unreachable(m2);
        link(m3, "m1", Reachability.NO_ANSWER, 9_000);
        link(m3, "m2", Reachability.NO_ANSWER, 9_000);

        assertThat(problems()).containsExactly("DOWN NO_LEADER master");
        assertThat(status().getSummary().getMessage())
                .startsWith("Master m3 has no leader: m3 does not reach m1 and m2")
                .contains("may have a leader");
        assertThat(status().getSummary().getOtherSubjectsList()).contains("master/m1", "master/m2", "master/m3");
        assertThat(status().getMargins(0)).doesNotContain("is lost");
        assertNoRemovalIsAdvised();
    }

    @Test
    void transferIsCalmUnlessItTakesLongOrTheLeaderDies() {
        cluster.apply(new Command.RecordEvent(new Observation.TransferRequested("m1", "ana", "m2")));
        header.setStale(true).setMaster("m2");
        m1.setRole("FOLLOWER");
        m2.setRole("CANDIDATE").setLeaderSilentMillis(300);
        assertThat(problems()).containsExactly("NOTICE HANDOVER master");
        assertThat(status().getSummary().getMessage()).startsWith("Master m1 is handing over");

        m2.setLeaderSilentMillis(6_000);
        assertThat(problems()).containsExactly("DOWN NO_LEADER master");

        m2.setLeaderSilentMillis(300);
        unreachable(m1);
        assertThat(problems()).startsWith("DOWN NO_LEADER master");
    }

    @Test
    void followersThatDoNotReachEachOtherAreNamed() {
        link(m1, "m2", Reachability.REACHED, 60_000);
        link(m1, "m3", Reachability.REACHED, 1_000); // m3 has just come back, and m2 has not noticed yet
        link(m2, "m3", Reachability.NO_ANSWER, 9_000);
        link(m3, "m2", Reachability.NO_ANSWER, 9_000);
        assertThat(problems()).isEmpty();

        link(m1.removeLinks(1), "m3", Reachability.REACHED, 60_000);
        assertThat(problems()).hasSize(1);
        assertThat(status().getSummary().getMessage()).contains("m2 does not reach m3", "m3 does not reach m2");
        assertThat(status().getMargins(0)).doesNotContain("masters that can fail");
    }

    @Test
    void diskIsJudgedByItsRecentWrites() {
        m1.setSyncP50Seconds(3);
        assertThat(problems()).as("a disk that has recovered").isEmpty();

        m1.setSyncP50Seconds(0.033).setDiskWaitMillis(3_000);
        assertThat(problems()).containsExactly("DEGRADED DISK_SLOW master/m1");
    }

    @Test
    void masterWhoseDiskHangsIsNotBlamedOnTheNetwork() {
        m2.setDiskStallMillis(20_000).setRole("CANDIDATE").setAppliedIndex(0);

        assertThat(problems()).containsExactly("DEGRADED DISK_SLOW master/m2");
        assertThat(status().getSummary().getMessage()).contains("The disk of master m2 hangs");
    }

    @Test
    void masterThatAnswersIsNeverToBeReplaced() {
        m1.setResources(FULL);
        m2.setDiskWaitMillis(1_000).setAppliedIndex(0);
        m3.setRole("CANDIDATE");

        assertThat(problems()).hasSize(3);
        assertNoRemovalIsAdvised();
        assertThat(status().getMargins(0)).doesNotContain("masters that can fail");
    }

    private void loseAndRegain(WorkerLoss reason, WorkerId... workers) {
        for (WorkerId id : workers) {
            WorkerRef ref = cluster.state().worker(id).orElseThrow().ref();
            cluster.apply(new Command.FenceWorker(ref, reason));
            cluster.register(id);
        }
        cluster.pass(60_000);
    }

    @Test
    void workersThatAreLostTogetherDoNotFlap() {
        for (int i = 0; i < 3; i++) {
            loseAndRegain(WorkerLoss.silentFor(5_000), W1.worker(), W2.worker());
        }

        assertThat(problems()).containsExactly("DEGRADED WORKERS_LOST_TOGETHER worker/w1");
        assertThat(status().getSummary().getOtherSubjectsList()).containsExactly("worker/w2");
        assertNoRemovalIsAdvised();
    }

    @Test
    void workerThatIsLostAtEachFailoverDoesNotFlap() {
        for (int i = 0; i < 3; i++) {
            cluster.elect("m2");
            cluster.pass(5_000);
            loseAndRegain(WorkerLoss.of(WorkerLoss.Kind.MISSED_NEW_LEADER), W1.worker());
        }

        assertThat(status().getSummary().getMessage()).contains("change of leader");
        assertNoRemovalIsAdvised();
    }

    @Test
    void adviceNeverDrainsMostOfTheWorkers() {
        for (int i = 0; i < 3; i++) {
            loseAndRegain(WorkerLoss.silentFor(5_000), W1.worker());
        }
        assertThat(status().getSummary().getCommand()).isEqualTo("jangada workers drain w1");

        for (int i = 0; i < 3; i++) {
            loseAndRegain(WorkerLoss.silentFor(5_000), W2.worker());
        }
        assertThat(problems()).hasSize(2);
        assertNoRemovalIsAdvised();
    }

    @Test
    void workersLostAtOnceAndTheJobsThatWaitAreOneCause() {
        cluster.job("ana", Map.of(), 1);
        cluster.job("bob", Map.of(), 1);
        cluster.apply(
                new Command.FenceWorker(W1, WorkerLoss.silentFor(5_000)),
                new Command.FenceWorker(W2, WorkerLoss.silentFor(5_000)));
        cluster.pass(20_000);

        assertThat(problems()).containsExactly("DOWN NO_WORKERS worker", "DEGRADED WORKER_LOST worker/w1");
        assertThat(status().getProblems(1).getMessage()).startsWith("Workers w1 and w2 were lost");
    }

    @Test
    void withoutWorkersADrainedOneIsTheRemedy() {
        m3.setAlive(false);
        cluster.apply(
                new Command.FenceWorker(W1, WorkerLoss.silentFor(5_000)),
                new Command.DrainWorker(W2.worker()),
                new Command.RetireWorker(W2.worker()));

        assertThat(problems())
                .containsExactly(
                        "DOWN NO_WORKERS worker",
                        "DEGRADED MASTER_UNREACHABLE master/m3",
                        "DEGRADED WORKER_LOST worker/w1");
        assertThat(status().getSummary().getCommand()).isEqualTo("jangada workers resume w2");
    }
}
