package dev.jangada.cli.job;

import dev.jangada.api.Priority;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.ClusterReader;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.render.ComparisonReport;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.render.JobReport;
import dev.jangada.cli.render.StatusReport;
import dev.jangada.cli.render.Table;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.InterruptHook;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.JobExplanation;
import dev.jangada.client.JobStatus;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.WaitTimedOutException;
import dev.jangada.client.internal.rpc.JobWatch;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.rpc.StatusDecoder;
import dev.jangada.client.internal.shipping.JobResumption;
import dev.jangada.common.ShellWords;
import dev.jangada.protocol.ProtoJson;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.ListJobsRequest;
import dev.jangada.protocol.v1.ListJobsResponse;
import dev.jangada.protocol.v1.RerunJobRequest;
import dev.jangada.protocol.v1.StepTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada jobs}, which lists, inspects and controls jobs. */
@Command(
        name = "jobs",
        addMethodSubcommands = false,
        description = "List, inspect, watch, pause, resume and cancel jobs. The default subcommand is list.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada jobs list --json",
            "  jangada jobs watch job-17",
            "  jangada jobs priority job-17 high",
            "  jangada jobs cancel job-17 --reason 'wrong input'",
            "  jangada jobs resume job-17 --jar fixed.jar",
            "  jangada jobs explain job-17",
            "  jangada jobs logs job-17 --follow",
            "  jangada jobs profile job-17 --flame-graph flame.html",
            "  jangada jobs report job-17"
        })
public final class JobsCommand {
    private static final int JOINS_SHOWN = 20;
    private static final int FINDING_LENGTH = 200;
    private static final String JOB_HELP = "the job's id, such as job-17";

    private static final String STATE_HELP = "the state directory of an embedded run, instead of a cluster";

    private final Terminal terminal;

    public JobsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(name = "list", description = "List jobs, newest first.")
    void list(
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "50",
                            description = "maximum number of jobs; 0 lists all (default: 50)")
                    int limit,
            @Option(
                            names = "--state",
                            paramLabel = "STATE",
                            defaultValue = "",
                            description = "show only jobs in this state, such as failed; live selects unfinished jobs")
                    String state,
            @Option(
                            names = "--search",
                            paramLabel = "WORDS",
                            defaultValue = "",
                            description = "filter by labels (KEY=VALUE) or by part of the id, name or submitter")
                    String search,
            @Mixin ClusterOptions options,
            @Mixin OutputOption output) {
        if (limit < 0) {
            throw CommandException.usage("--limit must be at least 0, not " + limit);
        }
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            List<JobInfo> jobs = cluster.jobs(
                    ListJobsRequest.newBuilder().setLimit(limit).setState(state).setSearch(search));
            output.print(
                    terminal,
                    ListJobsResponse.newBuilder().addAllJobs(jobs).build(),
                    () -> StatusReport.jobs(jobs).print(terminal.out()));
        }
    }

    @Command(name = "status", description = "Show the state and progress of a job.")
    void status(
            @Parameters(paramLabel = "JOB", description = JOB_HELP) String job,
            @Mixin ClusterOptions options,
            @Mixin OutputOption output) {
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            JobInfo info = cluster.job(job);
            output.print(terminal, info, () -> printStatus(StatusDecoder.job(info)));
        }
    }

    private void printStatus(JobStatus job) {
        terminal.out().println(JobReport.headline(job));
        if (job.priority() != Priority.NORMAL) {
            terminal.out().println("  priority " + job.priority().name().toLowerCase(Locale.ROOT));
        }
        JobReport.suspension(job, terminal.out());
        if (job.summarized().isPresent()) {
            terminal.out().println("  note    only its summary is kept: its tasks and attempts were dropped");
        }
        if (job.isTerminal()) {
            if (job.state() == dev.jangada.client.JobState.SUCCEEDED) {
                JobReport.success(job, terminal.out());
            }
            return;
        }
        Table table = new Table("STAGE", "TASKS#", "BLOCKED#", "READY#", "RUNNING#", "DONE#", "AT RISK#", "PROGRESS#");
        job.stages()
                .forEach(stage -> table.row(
                        stage.stage(),
                        stage.tasks(),
                        stage.blocked(),
                        stage.ready(),
                        stage.running(),
                        stage.committed(),
                        stage.atRisk(),
                        Format.percent(stage.progress())));
        table.print(terminal.out());
    }

    @Command(name = "watch", description = "Follow a job until it ends. The exit codes are those of 'jangada run'.")
    int watch(
            @Parameters(paramLabel = "JOB", description = JOB_HELP) String job,
            @Option(names = "--max-wait", paramLabel = "TIME", description = "maximum time to wait, such as 90s or 10m")
                    @Nullable
                    Duration timeout,
            @Mixin ClusterOptions options,
            @Mixin OutputOption output) {
        try (MasterClient client = options.client(terminal)) {
            return follow(client, job, timeout, options, output);
        }
    }

    private int follow(
            MasterClient client, String job, @Nullable Duration timeout, ClusterOptions options, OutputOption output) {
        String suffix = " --masters " + ShellWords.quote(client.masters());
        JobWaiter wait = new JobWaiter(terminal, client, job, Optional.of(suffix));
        try (InterruptHook hook = new InterruptHook(() -> {
            terminal.err().println();
            terminal.printMessage(job + " is still running" + wait.resumeHint(suffix));
        })) {
            return wait.await(Optional.ofNullable(timeout), output, options.verbose());
        }
    }

    @Command(
            name = "pause",
            description = "Stop a job's attempts and store its finished work, so that all workers can be removed.")
    void pause(
            @Parameters(paramLabel = "JOB", description = JOB_HELP) String job,
            @Option(names = "--wait", description = "return only when the job no longer needs any worker")
                    boolean waits,
            @Option(names = "--max-wait", paramLabel = "TIME", description = "maximum time to wait, such as 90s or 10m")
                    @Nullable
                    Duration timeout,
            @Mixin ClusterOptions options,
            @Mixin OutputOption output) {
        if (timeout != null && !waits) {
            throw CommandException.usage("--max-wait limits the time of --wait: add --wait");
        }
        try (MasterClient client = options.client(terminal)) {
            JobInfo paused = client.pause(job);
            JobInfo info = waits && paused.hasOutput() ? awaitStored(client, job, timeout) : paused;
            JobStatus status = StatusDecoder.job(info);
            output.print(terminal, info, () -> {
                terminal.out().println(JobReport.headline(status));
                JobReport.suspension(status, terminal.out());
            });
            if (waits
                    && status.suspension()
                            .map(JobStatus.Suspension::needsWorkers)
                            .orElse(!status.isTerminal())) {
                throw new CommandException(ExitCode.FAILED, job + " still needs its workers", null);
            }
        }
    }

    private JobInfo awaitStored(MasterClient client, String job, @Nullable Duration timeout) {
        try {
            return client.watch(
                    job,
                    new JobWatch.Options(Optional.ofNullable(timeout), now -> {}, terminal::printMessage),
                    now -> now.getSuspension().getUnstoredOutputs() == 0);
        } catch (NoLeaderException e) {
            throw new NoLeaderException(
                    e,
                    job + " is paused, but may still need its workers. To find out, run jangada jobs status " + job,
                    null);
        } catch (WaitTimedOutException e) {
            StatusDecoder.explanation(client.explain(job)).findings().forEach(terminal::printMessage);
            throw new CommandException(
                    ExitCode.TIMED_OUT,
                    job + " is paused, but its workers have not stored all of its outputs yet: do not remove them",
                    e);
        }
    }

    @Command(
            name = "resume",
            description =
                    "Continue a paused job, or a failed job that is held, and wait for it. Finished work runs again"
                            + " if its code or inputs have changed. The exit codes are those of 'jangada run'.")
    int resume(
            @Parameters(paramLabel = "JOB", description = JOB_HELP) String job,
            @Mixin ResumeCommandLine changes,
            @Option(names = "--detach", description = "exit once the job is resumed, without waiting for it")
                    boolean detach,
            @Option(names = "--max-wait", paramLabel = "TIME", description = "maximum time to wait, such as 90s or 10m")
                    @Nullable
                    Duration timeout,
            @Option(names = "--state-dir", paramLabel = "DIR", description = STATE_HELP) @Nullable Path state,
            @Mixin ClusterOptions options,
            @Mixin OutputOption output) {
        JobResumption request = changes.request();
        if (state != null) {
            if (detach) {
                throw CommandException.usage(
                        "--detach requires a cluster: a job with --state-dir runs in this process");
            }
            try (EmbeddedRun run = EmbeddedRun.reopen(terminal, options, state)) {
                JobWaiter waiter = run.resume(job, request, output);
                return request.isDryRun()
                        ? ExitCode.SUCCEEDED
                        : waiter.await(Optional.ofNullable(timeout), output, options.verbose());
            }
        }
        try (MasterClient client = options.client(terminal)) {
            new JobWaiter(terminal, client, job, Optional.empty())
                    .resume(request, Optional.ofNullable(timeout), output);
            try {
                if (detach || request.isDryRun()) {
                    output.print(terminal, client.job(job), () -> {});
                    return ExitCode.SUCCEEDED;
                }
                return follow(client, job, timeout, options, output);
            } catch (NoLeaderException e) {
                String outcome = request.isDryRun() ? " is unchanged" : " was resumed";
                throw new NoLeaderException(
                        e, job + outcome + ". To get its result, run jangada jobs watch " + job, null);
            }
        }
    }

    @Command(name = "priority", description = "Change the priority of a job that has not ended.")
    void priority(
            @Parameters(index = "0", paramLabel = "JOB", description = JOB_HELP) String job,
            @Parameters(
                            index = "1",
                            paramLabel = "LEVEL",
                            description = "low, normal, high (before your other jobs) or urgent (before all users;"
                                    + " operators only)")
                    Priority priority,
            @Mixin ClusterOptions options,
            @Mixin OutputOption output) {
        try (MasterClient client = options.client(terminal)) {
            output.print(
                    terminal,
                    client.setPriority(job, priority),
                    () -> terminal.out()
                            .println(
                                    job + " has the priority " + priority.name().toLowerCase(Locale.ROOT)));
        }
    }

    @Command(name = "cancel", description = "Cancel a job. Output that it has already published is kept.")
    void cancel(
            @Parameters(paramLabel = "JOB", description = JOB_HELP) String job,
            @Option(
                            names = "--reason",
                            paramLabel = "TEXT",
                            defaultValue = "by hand",
                            description = "the reason to record in the job's history")
                    String reason,
            @Option(
                            names = "--force",
                            description =
                                    "end the job immediately, without removing its staging files (operators only)")
                    boolean force,
            @Option(names = "--state-dir", paramLabel = "DIR", description = STATE_HELP) @Nullable Path state,
            @Mixin ClusterOptions options,
            @Mixin OutputOption output) {
        JobInfo info;
        if (state == null) {
            try (MasterClient client = options.client(terminal)) {
                info = client.cancel(job, reason, force);
            }
        } else {
            try (EmbeddedRun run = EmbeddedRun.reopen(terminal, options, state)) {
                info = run.cancel(job, reason, force);
            }
        }
        String why = info.getState() == JobPhase.FAILED ? ": " + PrintableText.ofLine(info.getReason()) : "";
        output.print(
                terminal,
                info,
                () -> terminal.out()
                        .println(job + " is " + info.getState().name().toLowerCase(Locale.ROOT) + why));
    }

    /** The options in which a rerun may differ from the first job. */
    static final class RerunOptions {
        @Option(
                names = "--overwrite",
                description = "replace the output even if the first job could not, or a later job has written it")
        private boolean overwrite;

        @Mixin
        private PriorityOption priority = new PriorityOption();
    }

    @Command(
            name = "rerun",
            description = "Submit a job again with the same program, arguments, inputs and output, print the new id,"
                    + " and wait for"
                    + " it. The exit codes are those of 'jangada run'.")
    int rerun(
            @Parameters(paramLabel = "JOB", description = JOB_HELP) String job,
            @Mixin RerunOptions changes,
            @Option(names = "--detach", description = "exit once the new job is accepted, without waiting for it")
                    boolean detach,
            @Option(names = "--max-wait", paramLabel = "TIME", description = "maximum time to wait, such as 90s or 10m")
                    @Nullable
                    Duration timeout,
            @Mixin TokenOptions tokens,
            @Mixin ClusterOptions options,
            @Mixin OutputOption output) {
        RerunJobRequest.Builder request = RerunJobRequest.newBuilder()
                .setJob(job)
                .setOverwrite(changes.overwrite)
                .setPriority(changes.priority.encoded());
        try (MasterClient client = options.client(terminal)) {
            String id = tokens.submit(terminal, token -> token.rerun(client, request.build(), terminal::printMessage));
            if (detach || !output.json()) {
                terminal.out().println(id);
                terminal.out().flush();
            }
            return detach && !TokenOptions.cannotSucceed(tokens.stateOf(client, id))
                    ? ExitCode.SUCCEEDED
                    : tokens.token().awaiting(id, () -> follow(client, id, timeout, options, output));
        }
    }

    @Command(
            name = "report",
            description =
                    "Write the job's pages of the console to one HTML file that needs no cluster. It includes the job's"
                            + " arguments, logs and first output records if you may see them.")
    void report(
            @Parameters(paramLabel = "JOB", description = JOB_HELP) String job,
            @Option(names = "--output", paramLabel = "FILE", description = "the file to write (default: JOB.html)")
                    @Nullable
                    Path file,
            @Mixin ClusterOptions options) {
        try (MasterClient client = options.client(terminal)) {
            String id = client.job(job).getId();
            Path target = file == null ? Path.of(id + ".html") : file;
            JobInspection.checkWritable(target);
            new JobInspection(terminal, client, id).writeReport(target, "");
        }
    }

    @Command(
            name = "profile",
            description = "Show where the tasks of a job spent their time, as a call tree or a flame graph.")
    void profile(
            @Parameters(paramLabel = "JOB", description = JOB_HELP) String job,
            @Option(
                            names = "--step",
                            paramLabel = "N",
                            description = "only the step with this number in the graph, with all of its iterations"
                                    + " (default: all steps)")
                    @Nullable
                    Integer step,
            @Option(
                            names = "--flame-graph",
                            paramLabel = "FILE",
                            description = "also write an interactive flame graph to this HTML file")
                    @Nullable
                    Path file,
            @Mixin ClusterOptions options,
            @Mixin OutputOption output) {
        try (MasterClient client = options.client(terminal)) {
            JobInspection inspection = new JobInspection(terminal, client, job);
            int entry = step == null ? 0 : inspection.entryOf(step);
            inspection.printProfile(entry, output);
            if (file != null) {
                JobInspection.checkWritable(file);
                inspection.writeReport(file, entry == 0 ? "/profile" : "/profile?entry=" + entry);
            }
        }
    }

    @Command(
            name = "logs",
            description = "Show the logs of a job's attempts. Workers keep the logs of their last 1,000 jobs, and of"
                    + " the last 1,000"
                    + " with a failure. The masters keep the last lines of the 20 most recent failed or"
                    + " lost attempts.")
    void logs(
            @Parameters(index = "0", paramLabel = "JOB", description = JOB_HELP) String job,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "ATTEMPT",
                            defaultValue = "",
                            description = "an attempt, such as map/3/0, or all attempts of a task, such as map/3")
                    String attempt,
            @Option(
                            names = {"-f", "--follow"},
                            description = "keep printing new output until the job ends")
                    boolean follows,
            @Mixin ClusterOptions options,
            @Mixin OutputOption output)
            throws Exception {
        new JobLogs(terminal, job, attempt, follows).print(options, output);
    }

    @Command(name = "threads", description = "Print a thread dump of a running attempt.")
    void threads(
            @Parameters(index = "0", paramLabel = "JOB", description = JOB_HELP) String job,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "ATTEMPT",
                            defaultValue = "",
                            description = "an attempt or task, such as map/3/0 or map/3 (default: the oldest"
                                    + " running attempt)")
                    String attempt,
            @Option(names = "--all", description = "print all threads of its executor, not only the attempt's")
                    boolean all,
            @Mixin ClusterOptions options,
            @Mixin OutputOption output) {
        try (MasterClient client = options.client(terminal)) {
            new JobInspection(terminal, client, job).printThreads(attempt, all, output);
        }
    }

    @Command(name = "counters", description = "Show the counters of a job. Only one attempt of each task is counted.")
    void counters(
            @Parameters(paramLabel = "JOB", description = JOB_HELP) String job,
            @Mixin ClusterOptions options,
            @Mixin OutputOption output) {
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            JobInfo info = cluster.job(job);
            if (output.json()) {
                terminal.out().print(ProtoJson.pretty(Map.of("id", info.getId(), "counters", info.getCountersMap())));
                return;
            }
            Table table = new Table("COUNTER", "VALUE#");
            StatusDecoder.job(info)
                    .counters()
                    .forEach((name, value) -> table.row(name, String.format(Locale.ROOT, "%,d", value)));
            table.print(terminal.out());
        }
    }

    @Command(
            name = "explain",
            description =
                    "Show why a job is waiting or how it ended, how it compares with its earlier runs, and the three findings"
                            + " that cost it the most time.")
    void explain(
            @Parameters(paramLabel = "JOB", description = JOB_HELP) String job,
            @Option(
                            names = "--details",
                            description = "also print all findings, and tables of the steps, history and attempts")
                    boolean details,
            @Mixin ClusterOptions options,
            @Mixin OutputOption output) {
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            ExplainJobResponse response = cluster.explanation(job);
            output.print(terminal, response, () -> {
                printSummary(response);
                if (response.hasComparison()) {
                    ComparisonReport.print(response.getComparison(), details, terminal.out());
                }
                if (details) {
                    printDetails(response);
                } else {
                    printFindings(response);
                }
            });
        }
    }

    private void printSteps(List<StepTime> steps) {
        Table table = new Table("STEP", "NAME", "ITERATION", "DURATION");
        for (StepTime step : steps) {
            table.row(
                    step.getId(),
                    step.getCall(),
                    step.getIteration() == 0
                            ? ""
                            : step.getIteration()
                                    + (step.getIterations() > 1
                                            ? "-" + (step.getIteration() + step.getIterations() - 1)
                                            : ""),
                    step.getEndedAtMillis() == 0
                            ? "unfinished"
                            : Format.duration(Duration.ofMillis(step.getActiveMillis()))
                                    + (step.getOutcome().equals("FINISHED")
                                            ? ""
                                            : ", " + step.getOutcome().toLowerCase(Locale.ROOT)));
        }
        table.print(terminal.out());
        steps.stream()
                .flatMap(step -> step.getJoinsList().stream())
                .distinct()
                .limit(JOINS_SHOWN)
                .forEach(terminal.out()::println);
    }

    /** Prints a paragraph that says why the job is waiting or how it ended, and what to do. */
    private void printSummary(ExplainJobResponse response) {
        StatusReport.print("", response.getSummary(), terminal.out());
        JobInfo job = response.getJob();
        if (response.getHeader().getStale()) {
            terminal.out().println("  No leader responded, so this information may be stale: see jangada status.");
        } else if (job.getFinishedAtMillis() == 0 && response.getWaitingCount() == 0 && job.getAttemptsLive() > 0) {
            terminal.out()
                    .println("  The job is waiting for its " + Format.count(job.getAttemptsLive(), "running attempt")
                            + ".");
        }
        JobReport.suspension(StatusDecoder.job(job), terminal.out());
    }

    /** Prints the main findings that the summary does not contain, each on one short line. */
    private void printFindings(ExplainJobResponse response) {
        response.getFindingsList().stream()
                .filter(finding -> !response.getSummary().getMessage().contains(finding))
                .map(PrintableText::ofLine)
                .map(line -> line.length() <= FINDING_LENGTH ? line : line.substring(0, FINDING_LENGTH - 3) + "...")
                .forEach(line -> terminal.out().println("* " + line));
        terminal.out().println("Add --details for all findings, steps, events and attempts.");
    }

    private void printDetails(ExplainJobResponse response) {
        JobExplanation explanation = StatusDecoder.explanation(response);
        JobStatus job = explanation.job();
        terminal.out().println(JobReport.headline(job));
        explanation.findings().forEach(finding -> terminal.out().println("* " + finding));
        if (response.getStepsCount() > 0) {
            terminal.out().println();
            printSteps(response.getStepsList());
        }
        if (!explanation.history().isEmpty()) {
            terminal.out().println();
            Table table = new Table("TIME", "TERM#", "INDEX#", "EVENT", "");
            explanation
                    .history()
                    .forEach(event -> table.row(
                            Format.time(event.at()), event.term(), event.index(), event.kind(), event.text()));
            table.print(terminal.out());
        }
        if (!explanation.tasks().isEmpty()) {
            terminal.out().println();
            Table table =
                    new Table("TASK", "ATTEMPT#", "STATE", "WORKER", "TERM#", "ASSIGNED", "START REASON", "END REASON");
            explanation
                    .tasks()
                    .forEach(task -> task.attempts()
                            .forEach(attempt -> table.row(
                                    (task.step().equals(job.id()) ? "" : task.step() + "/")
                                            + task.stage().name().toLowerCase(Locale.ROOT) + "/" + task.index(),
                                    attempt.number(),
                                    attempt.state(),
                                    attempt.worker(),
                                    attempt.term(),
                                    Format.time(attempt.assigned()),
                                    attempt.reason(),
                                    attempt.endReason())));
            table.print(terminal.out());
        }
    }
}
