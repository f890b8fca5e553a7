package dev.jangada.cli.job;

import static dev.jangada.cli.job.ResumeCommandLine.optional;

import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.options.WarehouseOption;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.render.JobReport;
import dev.jangada.cli.render.ResultTable;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.InterruptHook;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.InvalidJobException;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle.ResumeOptions;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.JobOption;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.shipping.JobResumption;
import dev.jangada.client.internal.shipping.JobSubmission;
import dev.jangada.client.internal.shipping.ReturnedOutput;
import dev.jangada.client.internal.shipping.SharedPathCheck;
import dev.jangada.common.ShellWords;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.data.Warehouse;
import dev.jangada.protocol.JobRequests;
import dev.jangada.usercode.loader.ClassLoaderHandoff;
import dev.jangada.worker.WorkerConfiguration;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code jangada run}, which runs a job on a cluster or in an embedded cluster. */
@Command(
        name = "run",
        description = "Run a job and wait for it to finish. Without --masters or JANGADA_MASTERS, the job runs"
                + " in this process.",
        customSynopsis = "jangada run [OPTIONS] JOB INPUT...",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada run wordcount books --output counts",
            "  jangada run SalesReport.java sales.csv --report sales.html",
            "  jangada run grep 'logs/*.log' --arg pattern=ERROR --output errors",
            "  jangada run com.example.TopUsers visits --jar jobs.jar --output top",
            "%nExit codes: 0 succeeded, 1 failed, 2 invalid command line, 3 no leader reachable,"
                    + " 4 cancelled, 5 wait timed out, 6 a loop did not converge, 7 outcome unknown, 130 interrupted."
                    + " On a cluster, the job may keep running after 5, 7 and 130."
        })
public class RunCommand implements Callable<Integer> {
    private static final int SHOWN_RECORDS = 20;

    private final Terminal terminal;

    /** Set if the job has no output path, so that its first records are printed. */
    private @Nullable ReturnedOutput shown;

    @Option(
            names = "--collect",
            paramLabel = "FILE",
            description =
                    "instead of --output, bring the records back and write them to this local file; at most 64 MiB")
    private @Nullable Path collected;

    @Option(
            names = "--attempts",
            paramLabel = "N",
            description = "maximum number of attempts per task before the job fails")
    private @Nullable Integer attempts;

    @Option(names = "--no-speculation", description = "disable speculative attempts for slow tasks")
    private boolean noSpeculation;

    @Option(
            names = "--attempt-timeout",
            paramLabel = "TIME",
            description =
                    "fail an attempt that makes no progress for this long; 0s disables the timeout (default: 10m)")
    private @Nullable Duration attemptTimeout;

    @Option(
            names = "--checkpoint-every",
            paramLabel = "TIME",
            description = "write a checkpoint between steps after this much work; 0s disables checkpoints"
                    + " (default: 30s on a cluster)")
    private @Nullable Duration checkpointEvery;

    @Option(
            names = "--deadline",
            paramLabel = "TIME",
            description = "fail the job if it runs longer than this, such as 2h")
    private @Nullable Duration deadline;

    @Option(
            names = "--hold-after",
            paramLabel = "TIME",
            description =
                    "keep the finished work for 'jobs resume' if the job fails after this time; 0s always keeps it"
                            + " (default: 1m)")
    private @Nullable Duration holdAfter;

    @Option(
            names = "--hold-for",
            paramLabel = "TIME",
            description = "how long a failed job can be resumed; 0s cleans it up at once (default: 24h)")
    private @Nullable Duration holdFor;

    @Option(
            names = "--state-dir",
            paramLabel = "DIR",
            description = "keep the state of an embedded run here, so that it can be resumed after a failure or Ctrl-C")
    private @Nullable Path stateDirectory;

    @Option(names = "--resume", paramLabel = "JOB", description = "continue this held or paused job with this code")
    private @Nullable String resumed;

    @Option(names = "--from-step", paramLabel = "N", description = "with --resume: discard step N and all later steps")
    private @Nullable Integer fromStep;

    @Option(names = "--keep-results", description = "with --resume: keep the results of changed code or inputs")
    private boolean keepsResults;

    @Option(names = "--dry-run", description = "with --resume: only print what would be kept and what would run again")
    private boolean isDryRun;

    @Option(
            names = "--skip-records",
            paramLabel = "N",
            description = "skip up to N records on which the job's code fails")
    private @Nullable Integer skippableRecords;

    @Option(
            names = "--require-convergence",
            description = "exit with 6 if a loop reaches its iteration limit without converging")
    private boolean requireConvergence;

    @Option(
            names = "--report",
            paramLabel = "FILE",
            description = "write the job's pages of the console to one HTML file when it ends")
    private @Nullable Path report;

    @Option(names = "--resource", paramLabel = "NAME=N", description = "a resource of an embedded run, such as gpu=2")
    private @Nullable List<String> resources;

    @Option(names = "--console", description = "serve the web console while the job runs")
    private boolean servesConsole;

    @Option(
            names = "--flight-recorder",
            description = "start Java Flight Recorder with the first task, for a more exact flame graph")
    private boolean profiles;

    @Option(names = "--name", paramLabel = "NAME", description = "display name of the job")
    private @Nullable String displayName;

    @Option(
            names = "--label",
            paramLabel = "KEY=VALUE",
            description = "a label for searching jobs and reporting usage; may be repeated")
    private Map<String, String> labels = new LinkedHashMap<>();

    @Option(names = "--detach", description = "print the job's id and exit without waiting")
    private boolean detach;

    @Option(
            names = "--max-wait",
            paramLabel = "TIME",
            description = "maximum time to wait, such as 90s or 10m; on a cluster, the job keeps running")
    private @Nullable Duration timeout;

    @Mixin
    private JobOptions outputOptions =
            new JobOptions(JobOption.OUTPUT, JobOption.OVERWRITE, JobOption.APPEND, JobOption.COMPRESS);

    @Mixin
    private JobCommandLine jobCommandLine;

    @Mixin
    private TokenOptions tokens = new TokenOptions();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private OutputOption form = new OutputOption();

    @Mixin
    private WarehouseOption warehouse = new WarehouseOption();

    @Mixin
    private PathOptions paths = new PathOptions();

    public RunCommand(Terminal terminal) {
        this(terminal, new JobCommandLine.OfRun());
    }

    RunCommand(Terminal terminal, JobCommandLine jobCommandLine) {
        this.terminal = terminal;
        this.jobCommandLine = jobCommandLine;
    }

    /** Creates an instance for another command that calls {@link #run}. */
    RunCommand(
            Terminal terminal,
            ClusterOptions cluster,
            WarehouseOption warehouse,
            OutputOption form,
            TokenOptions tokens) {
        this(terminal);
        this.tokens = tokens;
        this.cluster = cluster;
        this.warehouse = warehouse;
        this.form = form;
    }

    @Override
    public Integer call() throws Exception {
        Job job;
        try {
            if (jobCommandLine instanceof PluginCommandLine plugin && plugin.asksForPlan()) {
                return new PlanCommand(terminal, plugin).call();
            }
            job = job();
        } catch (IllegalArgumentException e) {
            throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
        return run(paths.apply(job));
    }

    int run(Job job) throws Exception {
        Optional<MasterAddresses> masters = cluster.masters(terminal);
        tokens.check(masters.isPresent());
        if (resources != null && (masters.isPresent() || terminal.isInEmbeddedSession())) {
            throw CommandException.usage("--resource is for a run in this process: on a cluster, workers declare it");
        } else if (resources != null) {
            System.setProperty(WorkerConfiguration.RESOURCE_PROPERTY, String.join(",", resources));
        }
        if (masters.isEmpty() && detach) {
            throw CommandException.usage("--detach requires a cluster: add --masters or set JANGADA_MASTERS");
        }
        if (detach && (report != null || servesConsole)) {
            throw CommandException.usage(
                    "--report and --console wait for the job: with --detach, use jangada jobs report later");
        } else if (report != null) {
            JobInspection.checkWritable(report);
        }
        Supplier<Warehouse> storage = () -> warehouse.find(terminal, cluster);
        if (resumed == null ? fromStep != null || keepsResults || isDryRun : collected != null) {
            throw CommandException.usage(
                    "--dry-run, --from-step and --keep-results need --resume, which excludes --collect");
        } else if (collected != null && shown == null) {
            return collect(job, collected, masters, storage);
        }
        if (stateDirectory != null && masters.isPresent()) {
            throw CommandException.usage(
                    "--state-dir is for a run in this process: on a cluster, the masters keep the state");
        } else if (resumed != null) {
            return resume(resumed, JobSubmission.ofResume(job, masters.isEmpty(), storage), masters);
        }
        boolean canResume = stateDirectory != null || terminal.isInEmbeddedSession();
        if (masters.isEmpty() && !canResume && (holdAfter != null || (holdFor != null && !holdFor.isZero()))) {
            throw CommandException.usage("a job that runs in this process can be held only with --state-dir DIR");
        }
        JobSubmission submission;
        try {
            submission = shown == null
                    ? JobSubmission.of(canResume ? EmbeddedRun.withDefaults(job) : job, masters.isEmpty(), storage)
                    : shown.submission(job, storage);
        } catch (InvalidJobException e) {
            if (!JobSubmission.lacksOutputPath(e)
                    || detach
                    || stateDirectory != null
                    || form.json()
                    || hasOutputOption()) {
                throw e;
            }
            try (ReturnedOutput returned = ReturnedOutput.create(masters, tokens.token(), storage, SHOWN_RECORDS)) {
                shown = returned;
                return run(returned.redirect(job));
            }
        }
        return masters.isPresent() ? runOnCluster(masters.get(), job, submission) : runEmbedded(submission);
    }

    private int resume(String id, JobSubmission code, Optional<MasterAddresses> masters) throws Exception {
        optional(fromStep).ifPresent(step -> JobCommandLine.atLeastOne("--from-step", step));
        ResumeOptions options = new ResumeOptions(
                Optional.empty(), List.of(), optional(skippableRecords), optional(fromStep), keepsResults);
        JobResumption request = new JobResumption(options, Optional.of(code), isDryRun);
        if (stateDirectory != null) {
            try (EmbeddedRun run = EmbeddedRun.reopen(terminal, cluster, stateDirectory)) {
                JobWaiter waiter = run.resume(id, request, form);
                return isDryRun ? ExitCode.SUCCEEDED : follow(waiter, run.client(), id);
            }
        }
        try (MasterClient client = cluster.client(terminal)) {
            JobWaiter waiter =
                    new JobWaiter(terminal, client, id, masters.map(all -> " --masters " + ShellWords.quote(all)));
            waiter.resume(request, Optional.ofNullable(timeout), form);
            return isDryRun ? ExitCode.SUCCEEDED : follow(waiter, client, id);
        }
    }

    private int follow(JobWaiter waiter, MasterClient client, String id) throws Exception {
        if (detach) {
            terminal.out().println(id);
            return ExitCode.SUCCEEDED;
        }
        announce(id);
        return await(waiter.requireConvergence(requireConvergence), client, id, () -> {});
    }

    private int collect(Job job, Path file, Optional<MasterAddresses> masters, Supplier<Warehouse> storage)
            throws Exception {
        if (hasOutputOption() || detach || stateDirectory != null) {
            throw CommandException.usage("--collect waits for the records and writes no output: remove --output,"
                    + " --detach, --overwrite, --append, --compress and --state-dir");
        }
        JobInspection.checkWritable(file);
        try (ReturnedOutput returned = ReturnedOutput.create(masters, tokens.token(), storage, Long.MAX_VALUE)) {
            shown = returned;
            return run(returned.redirect(job));
        }
    }

    /** Makes a waiter print the first records of a job that has no output path. */
    private JobWaiter showingResult(JobWaiter waiter, MasterClient client, JobSubmission submission) {
        ReturnedOutput returned = shown;
        if (returned == null) {
            return waiter;
        }
        ElementTypes types = submission.resultTypes().orElseThrow();
        Path file = collected;
        if (file != null) {
            return waiter.onSuccess(
                            end -> CollectedFile.write(types, returned.fetch(client, end, Long.MAX_VALUE), file))
                    .reportingSuccess(end -> JobReport.notes(end, terminal.err()));
        }
        return waiter.reportingSuccess(end -> {
            long wanted = SHOWN_RECORDS * (types.keyType().isPresent() ? 2L : 1L);
            List<Utf8> first = returned.fetch(client, end, wanted);
            if (jobCommandLine instanceof PluginCommandLine) { // Its job has written the whole text.
                first.forEach(text -> terminal.out().println(text.toString(StandardCharsets.UTF_8)));
                JobReport.notes(end, terminal.err());
                return;
            } else if (jobCommandLine.isScript()
                    && Type.TEXT.equals(types.valueType())) { // A script has formatted its lines.
                first.stream()
                        .limit(SHOWN_RECORDS)
                        .forEach(line -> terminal.out().println(line.toString(StandardCharsets.UTF_8)));
            } else {
                ResultTable.print(types, first, SHOWN_RECORDS, terminal.out());
            }
            JobReport.counters(end, terminal.err());
            JobReport.notes(end, terminal.err());
            terminal.printMessage((end.outputRecords() > SHOWN_RECORDS ? "the first " + SHOWN_RECORDS + " of " : "")
                    + Format.count(end.outputRecords(), "record") + "; add --output DIR to write the result");
        });
    }

    private int runOnCluster(MasterAddresses masters, Job job, JobSubmission submission) throws Exception {
        try (MasterClient client = cluster.client(terminal)) {
            SharedPathCheck shared = new SharedPathCheck(client, job, terminal::printMessage);
            long fingerprint = JobRequests.fingerprint(jobCommandLine.stablePart(job, submission.request()));
            String id = tokens.submit(
                    terminal,
                    token -> token.submit(
                            client, fingerprint, () -> shared.prepare(submission), terminal::printMessage));
            if (detach && !TokenOptions.cannotSucceed(tokens.stateOf(client, id))) {
                terminal.out().println(id);
                return ExitCode.SUCCEEDED;
            }
            announce(id);
            JobWaiter wait = new JobWaiter(terminal, client, id, Optional.of(" --masters " + ShellWords.quote(masters)))
                    .requireConvergence(requireConvergence)
                    .onSuccess(end -> shared.verifyOutput());
            try (InterruptHook hook = new InterruptHook(() -> {
                terminal.err().println();
                terminal.printMessage(
                        id + " is still running" + wait.resumeHint(" --masters " + ShellWords.quote(masters)));
            })) {
                return await(showingResult(wait, client, submission), client, id, hook::close);
            } catch (NoLeaderException e) {
                throw tokens.token().lost(id, e);
            }
        }
    }

    private int runEmbedded(JobSubmission submission) throws Exception {
        if (stateDirectory != null && !submission.request().hasOutput()) {
            throw CommandException.usage(
                    "--state-dir needs a job with an output, because finished work is stored next to it");
        } else if (terminal.isInEmbeddedSession()) {
            MasterClient client = cluster.client(terminal);
            return submitAndWait(client, submission, id -> new JobWaiter(terminal, client, id, Optional.empty()));
        }
        String location = servesConsole ? warehouse.findWithoutCluster(terminal).location() : "";
        Optional<String> shown = servesConsole || report != null ? Optional.of(location) : Optional.empty();
        try (EmbeddedRun run = new EmbeddedRun(terminal, cluster, stateDirectory, shown)) {
            return submitAndWait(run.client(), submission, run::attach);
        } finally {
            ClassLoaderHandoff.clear(); // No worker will use the copies of the job's jars.
        }
    }

    private int submitAndWait(MasterClient client, JobSubmission submission, Function<String, JobWaiter> attach)
            throws Exception {
        String id = client.submit(UUID.randomUUID().toString(), submission.request(), submission.artifacts());
        return follow(showingResult(attach.apply(id), client, submission), client, id);
    }

    /**
     * Waits for the job, with the console and the report if they were asked for.
     *
     * @param beforeIdle called before waiting for the user, so that Ctrl-C no longer concerns the job
     */
    private int await(JobWaiter waiter, MasterClient client, String id, Runnable beforeIdle) throws Exception {
        try (RunConsole console = servesConsole ? new RunConsole(terminal, client.masters()) : null) {
            if (console != null) {
                terminal.printMessage("the console is at " + console.url() + "/jobs/" + id);
            }
            int code = waiter.await(Optional.ofNullable(timeout), form, cluster.verbose());
            if (report != null && code != ExitCode.INTERRUPTED) {
                new JobInspection(terminal, client, id).writeReport(report, "");
            }
            if (console != null && code != ExitCode.INTERRUPTED && code != ExitCode.TIMED_OUT) {
                beforeIdle.run();
                console.awaitUser();
            }
            return code;
        }
    }

    private void announce(String id) {
        if (!form.json() && shown == null) {
            terminal.out().println(id);
            terminal.out().flush();
        }
    }

    private boolean hasOutputOption() {
        return Stream.of(JobOption.values())
                .anyMatch(option -> !outputOptions.values(option).isEmpty());
    }

    private Job job() {
        Job job = jobCommandLine.job("run", terminal, name -> warehouse.schemas(terminal, cluster, name));
        job = outputOptions.apply(job);
        if (attempts != null) {
            job = job.attempts(JobCommandLine.atLeastOne("--attempts", attempts));
        }
        if (profiles) {
            job = job.profile();
        }
        for (Map.Entry<String, String> label : labels.entrySet()) {
            job = job.label(label.getKey(), label.getValue());
        }
        job = withTimeouts(job);
        return displayName == null ? job : job.named(displayName);
    }

    private Job withTimeouts(Job job) {
        Job result = noSpeculation ? job.withoutSpeculation() : job;
        if (attemptTimeout != null) {
            result = result.attemptTimeout(attemptTimeout);
        }
        if (checkpointEvery != null) {
            result = result.checkpointEvery(checkpointEvery);
        }
        if (holdAfter != null) {
            result = result.holdAfter(holdAfter);
        }
        if (holdFor != null) {
            result = result.holdFor(holdFor);
        }
        if (deadline != null) {
            result = result.deadline(deadline);
        }
        if (skippableRecords != null) {
            if (jobCommandLine.isScript()) {
                throw CommandException.usage("--skip-records cannot skip a record of a script, which reads ahead:"
                        + " catch the error in the script, and count it with a counter");
            } else if (skippableRecords < 0) {
                throw CommandException.usage("--skip-records must be at least 0, not " + skippableRecords);
            }
            result = result.skippableRecords(skippableRecords);
        }
        return result;
    }
}
