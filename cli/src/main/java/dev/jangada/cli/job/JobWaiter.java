package dev.jangada.cli.job;

import dev.jangada.api.error.RequirementFailedException;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.render.JobReport;
import dev.jangada.cli.render.ProgressView;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.InterruptHook;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.JangadaException;
import dev.jangada.client.JobStatus;
import dev.jangada.client.WaitTimedOutException;
import dev.jangada.client.internal.rpc.JobWatch;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.rpc.StatusDecoder;
import dev.jangada.client.internal.shipping.JobResumption;
import dev.jangada.protocol.v1.JobInfo;
import java.io.PrintStream;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Waits for a job in the foreground, shows its progress and reports the result. */
final class JobWaiter {
    /** If no attempt has started after this time, the reason for the delay is printed. */
    private static final int START_NOTICE_SECONDS = 5;

    private final Terminal terminal;
    private final MasterClient client;
    private final String job;
    private final Optional<String> commandSuffix;
    private Consumer<JobStatus> successReport;
    private boolean mustConverge;
    private Consumer<JobStatus> successCheck = end -> {};
    private volatile boolean isWaiting;

    /**
     * Creates a waiter for {@code job}.
     *
     * @param commandSuffix the options to append to suggested commands, such as {@code --masters}; empty if the cluster
     *     ends with this process
     */
    JobWaiter(Terminal terminal, MasterClient client, String job, Optional<String> commandSuffix) {
        this.terminal = terminal;
        this.client = client;
        this.job = job;
        this.commandSuffix = terminal.isInEmbeddedSession() ? Optional.empty() : commandSuffix;
        this.successReport = end -> JobReport.success(end, terminal.out());
    }

    /** Replaces the default summary of a successful job. */
    JobWaiter reportingSuccess(Consumer<JobStatus> report) {
        successReport = report;
        return this;
    }

    /** Sets whether a loop that does not converge causes {@link ExitCode#NOT_CONVERGED}. */
    JobWaiter requireConvergence(boolean isRequired) {
        mustConverge = isRequired;
        return this;
    }

    /** Adds a check to run before success is reported. The check throws to make the command fail. */
    JobWaiter onSuccess(Consumer<JobStatus> check) {
        successCheck = successCheck.andThen(check);
        return this;
    }

    /** Resumes the job, or makes a dry run, and prints which results it keeps and what runs again. */
    void resume(JobResumption request, Optional<Duration> limit, OutputOption form) {
        isWaiting = true;
        CompletableFuture.delayedExecutor(START_NOTICE_SECONDS, TimeUnit.SECONDS)
                .execute(this::explainDelayedStart);
        try {
            String kept = request.send(client, job, new JobWatch.Options(limit, info -> {}, terminal::printMessage));
            PrintStream to = form.json() || request.code().isPresent() ? terminal.err() : terminal.out();
            String result =
                    request.isDryRun() ? " is unchanged. If it is resumed, it keeps " : " is resumed and keeps ";
            to.println(job + result + kept.replace(". ", "." + System.lineSeparator()) + ".");
            to.flush();
        } finally {
            isWaiting = false;
        }
    }

    /** Waits for the job, reports the result and returns the exit code. */
    int await(Optional<Duration> limit, OutputOption form, boolean verbose) {
        Optional.ofNullable(terminal.request()).ifPresent(request -> request.reply(Map.of("job", job)));
        ProgressView progress = ProgressView.of(terminal);
        if (commandSuffix.isPresent()) {
            CompletableFuture.delayedExecutor(START_NOTICE_SECONDS, TimeUnit.SECONDS)
                    .execute(this::explainDelayedStart);
        }
        try {
            JobInfo end = client.watch(
                    job,
                    new JobWatch.Options(
                            limit,
                            info -> {
                                JobStatus status = StatusDecoder.job(info);
                                isWaiting = status.attempts().started() == 0 && !status.isTerminal();
                                progress.onStatus(status);
                            },
                            progress::onNotice));
            progress.finish();
            return InterruptHook.isEnding() ? ExitCode.INTERRUPTED : report(end, form, verbose);
        } catch (WaitTimedOutException e) {
            progress.finish();
            terminal.printMessage(
                    e.getMessage() + commandSuffix.map(this::resumeHint).orElse(""));
            return ExitCode.TIMED_OUT;
        } finally {
            isWaiting = false;
            progress.finish();
        }
    }

    private void explainDelayedStart() {
        try {
            if (isWaiting) {
                client.explain(job).getWaitingList().forEach(terminal::printMessage);
            }
        } catch (JangadaException | IllegalStateException e) {
            // The wait reports the same error, or it has already ended.
        }
    }

    /** Returns the commands for watching and cancelling a job that outlives this process. */
    String resumeHint(String suffix) {
        return ". Watch it: jangada jobs watch " + job + suffix + "  Cancel it: jangada jobs cancel " + job + suffix;
    }

    private int report(JobInfo info, OutputOption form, boolean verbose) {
        JobStatus end = StatusDecoder.job(info);
        if (end.state() == dev.jangada.client.JobState.SUCCEEDED) {
            successCheck.accept(end);
        }
        form.print(terminal, info, () -> {
            if (end.state() == dev.jangada.client.JobState.SUCCEEDED) {
                successReport.accept(end);
            }
        });
        if (form.json() && terminal.request() != null) {
            JobReport.guesses(end, terminal.err()); // A session shows no summary, but passes these lines on.
            JobReport.partitions(end, terminal.err());
        }
        return switch (end.state()) {
            case SUCCEEDED ->
                mustConverge && JobReport.hasNotConverged(end) ? ExitCode.NOT_CONVERGED : ExitCode.SUCCEEDED;
            case CANCELLED -> {
                terminal.printMessage(job + " was cancelled" + (end.reason().isEmpty() ? "" : ": " + end.reason()));
                yield ExitCode.CANCELLED;
            }
            default -> {
                JobReport.failure(
                        end, commandSuffix.map(suffix -> "jangada jobs explain " + job + suffix), verbose, terminal);
                commandSuffix.ifPresent(suffix -> printResumeCommand(terminal, end, suffix));
                yield hasFailedCheck(info) ? ExitCode.CHECK_FAILED : ExitCode.FAILED;
            }
        };
    }

    private static boolean hasFailedCheck(JobInfo job) {
        return job.getFailureException().getExceptionsList().stream()
                .anyMatch(thrown -> thrown.getClassName().equals(RequirementFailedException.class.getName()));
    }

    /** Prints how to resume or discard a job, if it is paused or held. */
    static void printResumeCommand(Terminal terminal, JobStatus job, String suffix) {
        job.suspension().ifPresent(suspension -> {
            terminal.printMessage(job.id()
                    + suspension
                            .heldUntil()
                            .map(end -> " is held until " + end.truncatedTo(ChronoUnit.SECONDS))
                            .orElse(" is paused")
                    + " and keeps " + suspension.kept() + ".");
            Optional<String> advice =
                    JobResumption.scriptAdvice(job.id(), job.program().name());
            String options =
                    advice.isPresent() ? "" : (suspension.hasJar() ? " [--jar FIXED]" : "") + " [--skip-records N]";
            terminal.err()
                    .println("  Resume it:   jangada jobs resume " + job.id() + suffix
                            + (suspension.heldUntil().isPresent() ? options + " [--dry-run]" : ""));
            advice.ifPresent(text -> terminal.err().println("  " + text));
            terminal.err().println("  Discard it:  jangada jobs cancel " + job.id() + suffix);
            terminal.err().flush();
        });
    }
}
