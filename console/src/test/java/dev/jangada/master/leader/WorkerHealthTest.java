package dev.jangada.master.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.console.view.diagnosis.ClusterDiagnosis;
import dev.jangada.console.view.explain.JobExplanation;
import dev.jangada.core.TaskKind;
import dev.jangada.core.command.Command;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Job;
import dev.jangada.master.FakeReplicatedCore;
import dev.jangada.master.FakeWorker;
import dev.jangada.master.replication.Leadership.MasterAddress;
import dev.jangada.master.text.CauseText;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptFailure;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Directive;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.FetchErrorKind;
import dev.jangada.protocol.v1.Hello;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.LostOutput;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.ProbeResults;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.Resources;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerMetrics;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * Runs a leader with a virtual clock against workers that have cut links, full disks or no storage, and checks the
 * diagnoses. It is in the leader's package because it drives {@link LeaderTerm} directly.
 */
class WorkerHealthTest {
    private static final long TICK_MILLIS = LeaderSettings.DEFAULT.tick().toMillis();
    private static final int MAPS = 6;
    private static final int REDUCES = 4;
    private static final Resources FULL =
            Resources.newBuilder().setDiskBytes(100_000_000).build();

    private final FakeReplicatedCore core = new FakeReplicatedCore();
    private final List<LeaderEvent> inbox = new ArrayList<>();
    private long now = System.currentTimeMillis();
    private final LeaderTerm leader = new LeaderTerm(
            1,
            0,
            core,
            new LeaderContext(
                    "m1",
                    "test",
                    "life1",
                    LeaderSettings.DEFAULT,
                    () -> now,
                    () -> now,
                    JobObserver.NONE,
                    (code, message, cause) -> {
                        throw new AssertionError(message, cause);
                    }),
            new LeaderMeters(),
            inbox::add);

    private final Map<String, FakeWorker> workers = new LinkedHashMap<>();
    private final Map<String, Integer> messagesRead = new HashMap<>();

    /** The latest output of each map of the current job. */
    private final Map<Integer, Map.Entry<String, AttemptRef>> outputs = new HashMap<>();

    private BiPredicate<String, String> isCut = (from, to) -> false;
    private Predicate<String> lacksStorage = worker -> false;
    private Set<String> full = Set.of();
    private Set<String> frozen = Set.of();
    private boolean holdsReduces;
    private boolean missesMasters;
    private int jobs;
    private Resources space = Resources.getDefaultInstance();
    private long mapOutputBytes = 1;

    private void attach(String... ids) {
        for (String id : ids) {
            FakeWorker worker = new FakeWorker(id, id, 1);
            Hello.Builder hello = worker.hello().setResources(disk(id));
            hello.getDetailsBuilder().setAddress(id + ".example:7200").setHostId(id);
            workers.put(id, worker);
            take(new LeaderEvent.HelloReceived(worker, hello.build()));
        }
    }

    private Resources disk(String worker) {
        return full.contains(worker) ? FULL : space;
    }

    private void take(LeaderEvent event) {
        inbox.add(event);
        while (!inbox.isEmpty()) {
            leader.take(inbox.remove(0));
            leader.act();
        }
    }

    private void pass(int seconds) {
        for (long end = now + seconds * 1_000L; now < end; now += TICK_MILLIS) {
            workers.forEach((id, worker) -> {
                if (!frozen.contains(id)) {
                    WorkerMetrics.Builder metrics = WorkerMetrics.newBuilder().setResources(disk(id));
                    take(new LeaderEvent.ReportReceived(
                            worker, Report.newBuilder().setMetrics(metrics).build()));
                    answerProbes(id, worker);
                    worker.drain().stream()
                            .filter(work -> !(holdsReduces && FakeWorker.isOf(TaskStage.REDUCE, work)))
                            .forEach(work -> take(new LeaderEvent.ReportReceived(worker, run(id, worker, work))));
                } else {
                    take(new LeaderEvent.Writable(worker)); // Lets the leader tick without a report.
                }
            });
        }
    }

    private void answerProbes(String id, FakeWorker worker) {
        List<LeaderMessage> heard = List.copyOf(worker.heard());
        for (LeaderMessage message : heard.subList(messagesRead.getOrDefault(id, 0), heard.size())) {
            if (message.hasProbeRequest()) {
                ProbeResults.Builder results = ProbeResults.newBuilder()
                        .setId(message.getProbeRequest().getId());
                message.getProbeRequest()
                        .getTargetsList()
                        .forEach(to -> results.addErrors(reaches(id, to.getWorker()) ? "" : "timed out"));
                take(new LeaderEvent.ReportReceived(
                        worker, Report.newBuilder().setProbeResults(results).build()));
            }
        }
        messagesRead.put(id, heard.size());
    }

    private boolean reaches(String from, String to) {
        return to.isEmpty() ? !missesMasters : from.equals(to) || !(isCut.test(from, to) || frozen.contains(to));
    }

    private Report run(String id, FakeWorker worker, Assignment work) {
        AttemptRef attempt = work.getAttempt();
        if (attempt.getStage() == TaskStage.MAP && lacksStorage.test(id)) {
            return failed(attempt, FailureKind.ENVIRONMENT, "s3://in: no route").build();
        }
        if (attempt.getStage() == TaskStage.MAP) {
            outputs.put(attempt.getIndex(), Map.entry(id, attempt));
        }
        for (Map.Entry<String, AttemptRef> output : outputs.values()) {
            if (attempt.getStage() == TaskStage.REDUCE && !reaches(id, output.getKey())) {
                return failed(attempt, FailureKind.FETCH, "timed out")
                        .addLostOutputs(LostOutput.newBuilder()
                                .setReader(attempt)
                                .setLost(output.getValue())
                                .setErrorKind(FetchErrorKind.FETCH_ERROR_KIND_UNREACHABLE))
                        .build();
            }
        }
        Report.Builder success = FakeWorker.success(work, MAPS, REDUCES, worker.version()).toBuilder();
        if (attempt.getStage() == TaskStage.MAP) {
            success.getOutcomesBuilder(0)
                    .setRunMillis(mapOutputBytes / 100_000)
                    .getCommittedBuilder()
                    .getMappedBuilder()
                    .setOutputBytes(mapOutputBytes);
        }
        return success.build();
    }

    private static Report.Builder failed(AttemptRef attempt, FailureKind kind, String message) {
        return Report.newBuilder()
                .addOutcomes(Outcome.newBuilder()
                        .setAttempt(attempt)
                        .setFailed(AttemptFailure.newBuilder().setKind(kind).setMessage(message)));
    }

    private Job submit(int failureBudget) {
        outputs.clear();
        JobSpec.Options options = new JobSpec.Options(failureBudget, 100);
        JobSpec spec = new JobSpec(
                "job",
                JobSpec.Program.builtIn("job"),
                List.of(),
                List.of(),
                List.of(),
                Optional.of(JobSpec.Output.files("/" + ++jobs)),
                options);
        var id = core.read(state -> state.nextJobId());
        take(new LeaderEvent.CommandSubmitted(new Command.SubmitJob("t" + jobs, spec), new CompletableFuture<>()));
        return core.read(state -> state.job(id).orElseThrow());
    }

    private List<String> problems() {
        return core.read(state -> ClusterDiagnosis.problems(state, leader.soft(), List.of(), now)).stream()
                .map(problem -> problem.getSeverity() + " " + problem.getSubject() + ": " + problem.getMessage())
                .toList();
    }

    private List<String> findings(Job job) {
        return core.read(state -> JobExplanation.of(job, state, leader.soft(), ZoneOffset.UTC, now))
                .getFindingsList();
    }

    @Test
    void leaderThatIsCutFromAllWorkersWaitsForThemAlsoAfterItsKeepAliveEndsTheirStreams() {
        attach("w1", "w2");
        pass(2);
        frozen = Set.of("w1", "w2");
        pass(15);
        workers.values().forEach(worker -> take(new LeaderEvent.StreamClosed(worker)));
        pass(30);
        assertThat(trustedWorkers()).isEqualTo(2);
        pass(30);
        assertThat(trustedWorkers()).isZero();
    }

    private long trustedWorkers() {
        return core.read(state ->
                state.workers().stream().filter(worker -> worker.isTrusted()).count());
    }

    @Test
    void masterThatSeveralWorkersMissIsOneProblem() {
        attach("w1", "w2", "w3", "w4");
        core.join(new MasterAddress("m2", "m2.example:7101", "m2.example:7102", ""));
        missesMasters = true;
        pass(30);
        List<MasterInfo> masters =
                List.of(MasterInfo.newBuilder().setId("m2").setAlive(true).build());
        List<Problem> problems = core.read(state -> ClusterDiagnosis.problems(state, leader.soft(), masters, now));
        assertThat(problems)
                .filteredOn(problem -> problem.getKind().equals("LINK_DOWN"))
                .extracting(Problem::getMessage)
                .containsExactly(
                        "Workers w1, w2, w3 and 1 more cannot reach master m2 at m2.example:7102 (timed out).");
    }

    @Test
    void cutIsFoundReportedOnceAndForgottenWhenItEnds() {
        attach("w1", "w2");
        isCut = (from, to) -> true;
        pass(10);
        String message = "Worker w1 cannot reach w2 at w2.example:7200 (timed out); w2 cannot reach w1 at"
                + " w1.example:7200 (timed out). Worker w2 gets no tasks until the link recovers.";
        assertThat(problems()).containsExactly("DEGRADED worker/w2: " + message);
        Job job = submit(4);
        assertThat(findings(job)).contains(message);
        pass(10);
        assertThat(job.state()).isEqualTo(JobState.SUCCEEDED);
        assertThat(job.counts().failed()).isZero();

        isCut = (from, to) -> false;
        pass(10);
        assertThat(problems()).isEmpty();
        submit(4);
        pass(10);
        assertThat(Objects.requireNonNull(workers.get("w2")).assigned()).isNotEmpty();
    }

    @Test
    void jobEndsWhenTheClusterSplitsInHalvesUnderIt() {
        attach("w1", "w2", "w3", "w4");
        pass(2);
        Set<String> half = Set.of("w1", "w3");
        isCut = (from, to) -> half.contains(from) != half.contains(to);
        Job job = submit(4);
        pass(30);
        assertThat(job.state()).isEqualTo(JobState.SUCCEEDED);
        assertThat(job.counts().failed()).isPositive();
        assertThat(workers.values()).noneMatch(FakeWorker::isFenced);
    }

    @Test
    void workerThatPausesWithinItsLeaseIsNoCut() {
        attach("w1", "w2");
        for (int phase = 1; phase <= 3; phase++) {
            pass(3 + phase);
            frozen = Set.of("w2");
            for (int second = 0; second < 4; second++) {
                pass(1);
                assertThat(problems()).isEmpty();
            }
            frozen = Set.of();
        }
    }

    @Test
    void workerWithAFullDiskGetsNoTasksFromItsHelloUntilThereIsRoom() {
        full = Set.of("w1");
        Job job = submit(4);
        attach("w1");
        pass(2);
        assertThat(problems().get(0)).startsWith("DOWN").contains("disk of every active worker is full");
        assertThat(findings(job)).contains("Worker w1 gets no tasks: its disk is full.");
        attach("w2");
        pass(10);
        assertThat(job.state()).isEqualTo(JobState.SUCCEEDED);
        assertThat(Objects.requireNonNull(workers.get("w1")).assigned()).isEmpty();

        full = Set.of();
        pass(1);
        submit(4);
        assertThat(Objects.requireNonNull(workers.get("w1")).assigned()).isNotEmpty();
    }

    @Test
    void workerThatCannotReachTheStorageIsAvoidedAndReported() {
        attach("w1", "w2");
        lacksStorage = "w1"::equals;
        holdsReduces = true;
        Job job = submit(4);
        pass(10);
        assertThat(job.firstStep().isCommitted(TaskKind.MAP)).isTrue();
        assertThat(problems().get(0))
                .startsWith("DEGRADED worker/w1: Worker w1 is excluded from job-1")
                .endsWith("The last failure, on w1: s3://in: no route.");
    }

    @Test
    void jobThatOnlyFailsDegradesTheCluster() {
        attach("w1");
        lacksStorage = worker -> true;
        submit(1_000);
        pass(10);
        assertThat(problems()).noneMatch(problem -> problem.startsWith("DEGRADED"));
        pass(20);
        assertThat(problems().get(0))
                .startsWith("DEGRADED job/job-1")
                .contains("has made no progress for", "The last failure, on w1: s3://in: no route.");
    }

    /** Fills the only worker with the first map output of a job, and returns that job. */
    private Job fillDisk() {
        space = Resources.newBuilder()
                .setDiskBytes(100_000_000)
                .setDiskFreeBytes(100_000_000)
                .build();
        mapOutputBytes = 100_000_000;
        attach("w1");
        pass(2);
        Job job = submit(4);
        FakeWorker worker = Objects.requireNonNull(workers.get("w1"));
        take(new LeaderEvent.ReportReceived(
                worker, run("w1", worker, worker.drain().get(0))));
        full = Set.of("w1");
        pass(5);
        return job;
    }

    private List<Directive> directives() {
        return Objects.requireNonNull(workers.get("w1")).heard().stream()
                .map(LeaderMessage::getDirective)
                .toList();
    }

    /** Answers the first request to store an output on w1, and returns that output. */
    private AttemptRef answerUpload(Outcome.Builder outcome) {
        Directive request = directives().stream()
                .filter(directive -> directive.getUploadCount() > 0)
                .findFirst()
                .orElseThrow();
        assertThat(request.getShortOfSpace()).isTrue();
        take(new LeaderEvent.ReportReceived(
                Objects.requireNonNull(workers.get("w1")),
                Report.newBuilder()
                        .addUploads(outcome.setAttempt(request.getUpload(0)))
                        .build()));
        return request.getUpload(0);
    }

    @Test
    void retryWaitsIfItsFailureIsReportedWithAFullDisk() {
        space = FULL.toBuilder()
                .setDiskBytes(1L << 40)
                .setDiskFreeBytes(500_000_000)
                .build();
        attach("w1");
        pass(2);
        submit(4);
        FakeWorker worker = Objects.requireNonNull(workers.get("w1"));
        Report.Builder report = failed(worker.drain().get(0).getAttempt(), FailureKind.ENVIRONMENT, "no space");
        report.getMetricsBuilder().setResources(space.toBuilder().setDiskFreeBytes(0));

        take(new LeaderEvent.ReportReceived(worker, report.build()));

        assertThat(worker.drain()).isEmpty();
    }

    @Test
    void fullWorkerMovesItsOutputsToTheStorageAndTheJobGoesOn() {
        Job job = fillDisk();
        assertThat(problems())
                .filteredOn(problem -> problem.contains("is full"))
                .hasSize(2)
                .allMatch(problem -> problem.contains("Disk space in use: job-1"));
        AttemptRef output = answerUpload(Outcome.newBuilder().setCommitted(AttemptOutcome.getDefaultInstance()));
        pass(5);
        assertThat(directives()).flatMap(Directive::getDiscardList).containsExactly(output);

        full = Set.of();
        space = Resources.getDefaultInstance();
        pass(10);
        assertThat(job.state()).isEqualTo(JobState.SUCCEEDED);
    }

    @Test
    void jobThatFillsTheWorkersAndCannotStoreItsOutputsMakesWayForOthers() {
        Job greedy = fillDisk();
        answerUpload(Outcome.newBuilder().setFailed(AttemptFailure.newBuilder().setKind(FailureKind.PERMANENT)));
        Job other = submit(4);
        pass(15);
        assertThat(findings(other)).anyMatch(finding -> finding.contains("Disk space in use: job-1"));
        pass(25);
        assertThat(greedy.state()).isEqualTo(JobState.FAILED);
        assertThat(CauseText.PLAIN.of(greedy.failureCause().orElseThrow()))
                .contains("filled the disks of the workers (100 MB on w1)");
        assertThat(other.isEnded()).isFalse();
    }

    @Test
    void jobWaitsForDiskSpaceAndSaysSo() {
        space = Resources.newBuilder()
                .setDiskBytes(900_000_000_000L)
                .setDiskFreeBytes(2_000_000_000L)
                .build();
        mapOutputBytes = 5_000_000_000L;
        attach("w1");
        pass(2);
        Job job = submit(4);
        for (int i = 0; i < 2; i++) { // The plan and the first map task finish.
            FakeWorker worker = Objects.requireNonNull(workers.get("w1"));
            worker.drain().forEach(work -> take(new LeaderEvent.ReportReceived(worker, run("w1", worker, work))));
        }
        frozen = Set.of("w1");
        pass(2);
        frozen = Set.of();
        pass(15);
        String shortage = "a task needs about 5,000 MB of local disk, and worker w1 has only 2,000 MB free";
        assertThat(problems()).singleElement().asString().contains("is waiting for disk space: " + shortage);

        space = space.toBuilder().setDiskFreeBytes(100_000_000_000L).build();
        pass(10);
        assertThat(job.state()).isEqualTo(JobState.SUCCEEDED);
    }
}
