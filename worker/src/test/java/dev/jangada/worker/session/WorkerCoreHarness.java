package dev.jangada.worker.session;

import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Directive;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.Hello;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.Welcome;
import dev.jangada.protocol.v1.WorkerDetails;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.attempt.Outcomes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Drives a worker core and records a transcript of its inputs (">") and outputs. */
final class WorkerCoreHarness {

    private final StringBuilder transcript = new StringBuilder();
    private final WorkerCore core;

    WorkerCoreHarness(String clusterId) {
        WorkerDetails details = WorkerDetails.newBuilder().setSlots(2).build();
        this.core = new WorkerCore(
                new WorkerCore.Identity("w1", "i1", details),
                clusterId,
                new ResourcePool(Map.of(), List.of(), Map.of()));
    }

    WorkerCore core() {
        return core;
    }

    static AttemptRef map(int index) {
        return AttemptNames.ref("job-1", TaskStage.MAP, index, 0);
    }

    static AttemptRef reduce(int index) {
        return AttemptNames.ref("job-1", TaskStage.REDUCE, index, 0);
    }

    static Outcome committed(AttemptRef attempt) {
        return Outcomes.committed(attempt, AttemptOutcome.getDefaultInstance());
    }

    WorkerCoreHarness connect() {
        Hello hello = core.hello().getHello();
        line("> connect");
        String known = hello.getKnownJobsList().stream()
                .map(job -> job.getJob() + "@" + job.getMapOutputsVersion())
                .collect(Collectors.joining(" "));
        line("hello cluster=" + hello.getClusterId() + " epoch=" + hello.getEpoch() + " term=" + hello.getLastTerm()
                + " held=" + names(hello.getHeldList()) + " jobs=[" + known + "]");
        return this;
    }

    WorkerCoreHarness welcome(long term, long epoch) {
        return welcome(term, epoch, "c1");
    }

    WorkerCoreHarness welcome(long term, long epoch, String cluster) {
        line("> welcome term=" + term + " epoch=" + epoch + " cluster=" + cluster);
        return receive(LeaderMessage.newBuilder()
                .setTerm(term)
                .setWelcome(Welcome.newBuilder().setClusterId(cluster).setEpoch(epoch))
                .build());
    }

    WorkerCoreHarness directive(long term, String what, Directive.Builder directive) {
        line("> term=" + term + " " + what);
        return receive(
                LeaderMessage.newBuilder().setTerm(term).setDirective(directive).build());
    }

    WorkerCoreHarness refuse(ErrorCode code, String leader) {
        line("> refused " + code);
        return receive(LeaderMessage.newBuilder()
                .setRefused(
                        ErrorDetail.newBuilder().setCode(code).setMessage("no").setLeaderAddress(leader))
                .build());
    }

    private WorkerCoreHarness receive(LeaderMessage message) {
        for (Instruction instruction : core.receive(message)) {
            write(instruction);
        }
        return this;
    }

    WorkerCoreHarness started(AttemptRef attempt) {
        line("> started " + AttemptNames.text(attempt));
        core.started(attempt);
        return this;
    }

    WorkerCoreHarness requestsCommit(AttemptRef attempt) {
        line("> requests commit " + AttemptNames.text(attempt));
        core.requestsCommit(attempt);
        return this;
    }

    WorkerCoreHarness finished(Outcome outcome) {
        line("> finished " + AttemptNames.text(outcome.getAttempt()));
        core.finished(outcome).forEach(assignment -> write(new Instruction.Start(assignment)));
        return this;
    }

    WorkerCoreHarness loseStream() {
        line("> stream lost");
        core.streamLost();
        return this;
    }

    WorkerCoreHarness reports() {
        for (Optional<WorkerMessage> next = core.nextReport(); next.isPresent(); next = core.nextReport()) {
            write(next.get().getReport());
        }
        return this;
    }

    WorkerCoreHarness heartbeat() {
        line("> heartbeat");
        core.heartbeat().ifPresent(message -> write(message.getReport()));
        return this;
    }

    private void write(Report report) {
        List<String> words = new ArrayList<>(List.of("report free=" + report.getFreeSlots()));
        if (report.getStartedCount() > 0) {
            words.add("started=" + names(report.getStartedList()));
        }
        if (report.getCommitRequestsCount() > 0) {
            words.add("requests=" + names(report.getCommitRequestsList()));
        }
        report.getProgressList()
                .forEach(
                        progress -> words.add(AttemptNames.text(progress.getAttempt()) + "=" + progress.getFraction()));
        report.getPlanChunksList()
                .forEach(chunk -> words.add("splits@" + chunk.getFirstIndex() + "+" + chunk.getSplitsCount()));
        report.getOutcomesList()
                .forEach(
                        outcome -> words.add(AttemptNames.text(outcome.getAttempt()) + ":" + outcome.getOutcomeCase()));
        report.getLostOutputsList().forEach(lost -> words.add("lost " + AttemptNames.text(lost.getLost())));
        if (report.getDraining()) {
            words.add("draining");
        }
        line(String.join(" ", words));
    }

    private static String names(List<AttemptRef> attempts) {
        return attempts.stream().map(AttemptNames::text).toList().toString();
    }

    private void line(String text) {
        transcript.append(text).append('\n');
    }

    @Override
    public String toString() {
        return transcript.toString();
    }

    private void write(Instruction next) {
        if (next instanceof Instruction.Attach instruction) {
            line("attach" + (instruction.isNewEpoch() ? " new epoch" : ""));
        } else if (next instanceof Instruction.Describe instruction) {
            line("describe " + instruction.job().getJob());
        } else if (next instanceof Instruction.UpdateMapOutputs instruction) {
            line("learn " + instruction.changes().getFromVersion() + ".."
                    + instruction.changes().getToVersion() + " with "
                    + instruction.changes().getWorkersCount() + " locations");
        } else if (next instanceof Instruction.Start instruction) {
            line("start " + AttemptNames.text(instruction.assignment().getAttempt()));
        } else if (next instanceof Instruction.Stop instruction) {
            line("stop " + AttemptNames.text(instruction.attempt()));
        } else if (next instanceof Instruction.GrantCommit instruction) {
            line("grant " + AttemptNames.text(instruction.attempt()));
        } else if (next instanceof Instruction.Forget instruction) {
            line("forget " + instruction.job());
        } else if (next instanceof Instruction.Abandon instruction) {
            line("abandon epoch " + instruction.epoch());
        } else if (next instanceof Instruction.Reconnect instruction) {
            line("reconnect " + (instruction.isSameMaster() ? "to the same" : "elsewhere")
                    + (instruction.why().getLeaderAddress().isEmpty()
                            ? ""
                            : ", best to " + instruction.why().getLeaderAddress()));
        } else if (next instanceof Instruction.End instruction) {
            line("end " + instruction.why().getCode());
        } else {
            throw new AssertionError(next);
        }
    }
}
