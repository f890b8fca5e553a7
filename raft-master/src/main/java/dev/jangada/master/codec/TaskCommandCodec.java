package dev.jangada.master.codec;

import dev.jangada.core.TaskId;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.TaskUsage;
import dev.jangada.protocol.v1.AssignAttemptCommand;
import dev.jangada.protocol.v1.AssignmentFact;
import dev.jangada.protocol.v1.CommitAttemptCommand;

/**
 * Converts the two commands that every task needs. {@link RecordMapper} could derive both, but its reflection took a
 * sixth of the CPU time of each master.
 */
final class TaskCommandCodec {
    private static final AssignmentFact USUAL_REASON = AssignmentFact.newBuilder()
            .setPlaced(AssignmentFact.Rule.MAX_FREE_SLOTS)
            .build();

    private TaskCommandCodec() {}

    static AssignAttemptCommand encode(Command.AssignAttempt command) {
        AssignmentReason reason = command.reason();
        AssignAttemptCommand.Builder message = AssignAttemptCommand.newBuilder()
                .setJob(command.task().step().value())
                .setStage(IdCodec.encode(command.task().kind()))
                .setIndex(command.task().index())
                .setWorker(IdCodec.encode(command.worker()))
                .setReason(
                        reason.equals(AssignmentReason.MAX_FREE_SLOTS)
                                ? USUAL_REASON
                                : Codecs.ASSIGNMENT_REASON.encode(reason))
                .setSpeculative(command.isSpeculative());
        command.preempted().forEach(attempt -> message.addPreempted(IdCodec.encode(attempt)));
        return message.build();
    }

    static Command.AssignAttempt decode(AssignAttemptCommand message) throws MalformedMessageException {
        TaskId task = MalformedMessageException.checked(
                "task id",
                () -> new TaskId(
                        IdCodec.step(message.getJob()), IdCodec.decode(message.getStage()), message.getIndex()));
        AssignmentFact reason = message.getReason();
        return new Command.AssignAttempt(
                task,
                IdCodec.decode(message.getWorker()),
                reason.equals(USUAL_REASON) ? AssignmentReason.MAX_FREE_SLOTS : Codecs.ASSIGNMENT_REASON.decode(reason),
                message.getSpeculative(),
                IdCodec.decode(message.getPreemptedList()));
    }

    static CommitAttemptCommand encode(Command.CommitAttempt command) {
        AttemptStatistics statistics = command.statistics();
        CommitAttemptCommand.Builder message = CommitAttemptCommand.newBuilder()
                .setAttempt(IdCodec.encode(command.attempt()))
                .setWorker(IdCodec.encode(command.worker()))
                .setResult(AttemptCodec.encode(command.result()))
                .setRunMillis(statistics.runMillis());
        command.slowLines()
                .forEach(line ->
                        message.addSlowLinesBuilder().setLine(line.line()).setMillis(line.millis()));
        if (!statistics.hotKey().isEmpty()) {
            message.getHotKeyBuilder().setKey(statistics.hotKey()).setValues(statistics.hotKeyValues());
        }
        if (!statistics.usage().equals(TaskUsage.NONE)) {
            message.setUsage(AttemptCodec.encode(statistics.usage()));
        }
        return message.build();
    }

    static Command.CommitAttempt decode(CommitAttemptCommand message) throws MalformedMessageException {
        return new Command.CommitAttempt(
                IdCodec.decode(message.getAttempt()),
                IdCodec.decode(message.getWorker()),
                AttemptCodec.decode(message.getResult()),
                new AttemptCodec.Statistics(message.getRunMillis(), message.getHotKey(), message.getUsage()).decode(),
                AttemptCodec.slowLines(message.getSlowLinesList()));
    }
}
