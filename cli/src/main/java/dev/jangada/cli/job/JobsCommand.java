package dev.jangada.cli.job;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.ClusterReader;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.render.JobReport;
import dev.jangada.cli.render.StatusReport;
import dev.jangada.cli.render.Table;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.InterruptHook;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.JobExplanation;
import dev.jangada.client.JobStatus;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.rpc.StatusDecoder;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.ListJobsRequest;
import dev.jangada.protocol.v1.ListJobsResponse;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada jobs}. */
@Command(
        name = "jobs",
        addMethodSubcommands = false,
        description = "Look at jobs, follow them, cancel them. Without a verb: list.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada jobs list -o json",
            "  jangada jobs watch job-17",
            "  jangada jobs cancel job-17 --reason 'wrong input'",
            "  jangada jobs explain job-17"
        })
public final class JobsCommand {
    private static final String JOB = "JOB";

    private final Terminal terminal;

    public JobsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(name = "list", description = "List the newest jobs first.")
    void list(
            @Option(names = "--limit", paramLabel = "N", defaultValue = "50", description = "at most so many; 0: all")
                    int limit,
            @Option(names = "--state", paramLabel = "STATE", defaultValue = "", description = "such as failed, or live")
                    String state,
            @Option(
                            names = "--search",
                            paramLabel = "WORDS",
                            defaultValue = "",
                            description = "labels as KEY=VALUE, or parts of id, name or submitter")
                    String search,
            @Mixin ClusterOptions options,
            @Mixin OutputOption outputForm) {
        if (limit < 0) {
            throw CommandException.usage("--limit is at least 0, not " + limit);
        }
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            List<JobInfo> jobs = cluster.jobs(
                    ListJobsRequest.newBuilder().setLimit(limit).setState(state).setSearch(search));
            outputForm.print(
                    terminal,
                    ListJobsResponse.newBuilder().addAllJobs(jobs).build(),
                    () -> StatusReport.jobs(jobs).print(terminal.out()));
        }
    }

    @Command(name = "status", description = "Show one job.")
    void status(
            @Parameters(paramLabel = JOB) String job, @Mixin ClusterOptions options, @Mixin OutputOption outputForm) {
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            JobInfo info = cluster.job(job);
            outputForm.print(terminal, info, () -> printStatus(StatusDecoder.job(info)));
        }
    }

    private void printStatus(JobStatus job) {
        terminal.out().println(JobReport.headline(job));
        if (job.isTerminal()) {
            if (job.state() == dev.jangada.client.JobState.SUCCEEDED) {
                JobReport.success(job, terminal.out());
            }
            return;
        }
        Table table = new Table("STAGE", "TASKS#", "BLOCKED#", "READY#", "RUNNING#", "DONE#", "PROGRESS#");
        job.stages()
                .forEach(stage -> table.row(
                        stage.stage(),
                        stage.tasks(),
                        stage.blocked(),
                        stage.ready(),
                        stage.running(),
                        stage.committed(),
                        Format.percent(stage.progress())));
        table.print(terminal.out());
    }

    @Command(name = "watch", description = "Follow a job to its end; exits like 'jangada run'.")
    int watch(
            @Parameters(paramLabel = JOB) String job,
            @Option(names = "--timeout", paramLabel = "TIME", description = "wait at most so long, such as 90s or 10m")
                    @Nullable
                    Duration timeout,
            @Mixin ClusterOptions options,
            @Mixin OutputOption outputForm) {
        MasterAddresses masters = options.required(terminal);
        try (MasterClient client = options.client(terminal)) {
            String suffix = " --masters " + masters;
            JobWaiter wait = new JobWaiter(terminal, client, job, Optional.of(suffix));
            try (InterruptHook hook = new InterruptHook(() -> {
                terminal.err().println();
                terminal.printMessage(job + " goes on" + wait.resumeHint(suffix));
            })) {
                return wait.await(Optional.ofNullable(timeout), outputForm, options.verbose());
            }
        }
    }

    @Command(name = "cancel", description = "Stop a job; what it has published stays.")
    void cancel(
            @Parameters(paramLabel = JOB) String job,
            @Option(
                            names = "--reason",
                            paramLabel = "TEXT",
                            defaultValue = "by hand",
                            description = "why, for those who look later")
                    String reason,
            @Option(
                            names = "--force",
                            description = "end it at once, without removing its staging files; for operators")
                    boolean force,
            @Mixin ClusterOptions options,
            @Mixin OutputOption outputForm) {
        try (MasterClient client = options.client(terminal)) {
            JobInfo info = client.cancel(job, reason, force);
            String why = info.getState() == JobPhase.FAILED ? ": " + PrintableText.ofLine(info.getReason()) : "";
            outputForm.print(
                    terminal,
                    info,
                    () -> terminal.out()
                            .println(job + " is " + info.getState().name().toLowerCase(Locale.ROOT) + why));
        }
    }

    @Command(name = "counters", description = "Show what a job has counted; each task counts once.")
    void counters(
            @Parameters(paramLabel = JOB) String job, @Mixin ClusterOptions options, @Mixin OutputOption outputForm) {
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            JobInfo info = cluster.job(job);
            if (outputForm.json()) {
                terminal.out().println(countersJson(info));
                return;
            }
            Table table = new Table("COUNTER", "VALUE#");
            StatusDecoder.job(info)
                    .counters()
                    .forEach((name, value) -> table.row(name, String.format(Locale.ROOT, "%,d", value)));
            table.print(terminal.out());
        }
    }

    /** The job's id and its counters alone, as they stand in a whole job. */
    private static String countersJson(JobInfo job) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text).useDefaultPrettyPrinter()) {
            json.writeStartObject();
            json.writeStringField("id", job.getId());
            json.writeObjectFieldStart("counters");
            for (Map.Entry<String, Long> counter : new TreeMap<>(job.getCountersMap()).entrySet()) {
                json.writeNumberField(counter.getKey(), counter.getValue());
            }
            json.writeEndObject();
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("writing JSON to memory failed", e);
        }
        return text.toString();
    }

    @Command(name = "explain", description = "Tell what happened to a job and why.")
    void explain(
            @Parameters(paramLabel = JOB) String job, @Mixin ClusterOptions options, @Mixin OutputOption outputForm) {
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            ExplainJobResponse response = cluster.explanation(job);
            outputForm.print(terminal, response, () -> printExplanation(StatusDecoder.explanation(response)));
        }
    }

    private void printExplanation(JobExplanation explanation) {
        JobStatus job = explanation.job();
        terminal.out().println(JobReport.headline(job));
        explanation.findings().forEach(finding -> terminal.out().println("* " + finding));
        if (!explanation.history().isEmpty()) {
            terminal.out().println();
            Table table = new Table("TIME", "TERM#", "INDEX#", "WHAT", "");
            explanation
                    .history()
                    .forEach(event -> table.row(
                            Format.time(event.at()), event.term(), event.index(), event.kind(), event.text()));
            table.print(terminal.out());
        }
        if (!explanation.tasks().isEmpty()) {
            terminal.out().println();
            Table table = new Table("TASK", "ATTEMPT#", "STATE", "WORKER", "TERM#", "ASSIGNED", "WHY", "ENDED BECAUSE");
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
