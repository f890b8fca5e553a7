package dev.jangada.cli.job;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.options.WarehouseOption;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.InterruptHook;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.Job;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.JobWatch;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.shipping.JobSubmission;
import dev.jangada.client.internal.shipping.SharedPathCheck;
import dev.jangada.embedded.EmbeddedCluster;
import dev.jangada.embedded.EmbeddedStartException;
import dev.jangada.planner.loader.ClassLoaderHandoff;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobPhase;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada run}. */
@Command(
        name = "run",
        description = "Run a job and wait for its end, on a cluster or, with no masters named, in this process.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada run wordcount README.md docs --output counts",
            "  jangada run grep 'logs/*.log' --arg pattern=ERROR --output errors --overwrite",
            "  jangada run com.example.TopUsers visits --jar jobs.jar --output top --masters PROFILE",
            "  jangada run --jar jobs.jar --class com.example.TopUsers visits --name top-users --output top",
            "  jangada run visits-by-country visits=visits.tsv users=users.tsv --output places",
            "%nExit codes: 0 succeeded, 1 failed, 2 wrong command line, 3 no leader reachable, 4 cancelled,"
                    + " 5 wait timed out (the job goes on), 6 a loop did not settle (with --settled), 130 Ctrl-C (on a cluster, the job goes on)."
        })
public final class RunCommand implements Callable<Integer> {
    private static final Duration CANCEL_WAIT = Duration.ofSeconds(5);

    private final Terminal terminal;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "where the output goes, a directory or data:NAME; must not exist yet")
    private @Nullable String output;

    @Option(names = "--overwrite", description = "replace the output if it exists, once the job succeeds")
    private boolean overwrite;

    @Option(
            names = "--append",
            description = "add to the data set of --output data:NAME; keys that it has get the new values")
    private boolean append;

    @Option(names = "--attempts", paramLabel = "N", description = "how often a task is tried before the job fails")
    private @Nullable Integer attempts;

    @Option(names = "--no-speculation", description = "never run a second attempt beside a slow one")
    private boolean noSpeculation;

    @Option(
            names = "--attempt-timeout",
            paramLabel = "TIME",
            description = "fail an attempt without progress for so long, such as 90s; 0s for never; default 10m")
    private @Nullable Duration attemptTimeout;

    @Option(
            names = "--checkpoint-every",
            paramLabel = "TIME",
            description = "write a checkpoint between steps after so much work; 0s for never; default 30s on a cluster")
    private @Nullable Duration checkpointEvery;

    @Option(names = "--deadline", paramLabel = "TIME", description = "fail the job if it takes longer, such as 2h")
    private @Nullable Duration deadline;

    @Option(
            names = "--skip-records",
            paramLabel = "N",
            description = "leave out at most N records that the job's code fails on, instead of failing")
    private @Nullable Integer skippableRecords;

    @Option(
            names = "--settled",
            description = "end with exit code 6 if a loop has ended with its last round instead of by its condition")
    private boolean requireConvergence;

    @Option(names = "--name", paramLabel = "NAME", description = "what to call the job")
    private @Nullable String displayName;

    @Option(
            names = "--label",
            paramLabel = "KEY=VALUE",
            description = "a label to find the job by, and to sum up its slot time; may be repeated")
    private Map<String, String> labels = new LinkedHashMap<>();

    @Option(names = "--detach", description = "print the job's id once it is accepted, and do not wait")
    private boolean detach;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "wait at most so long, such as 90s or 10m; the job goes on")
    private @Nullable Duration timeout;

    @Mixin
    private JobCommandLine jobCommandLine = new JobCommandLine();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private OutputOption form = new OutputOption();

    @Mixin
    private WarehouseOption warehouse = new WarehouseOption();

    @Mixin
    private PathOptions paths = new PathOptions();

    public RunCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** For other commands that {@link #run} a job. */
    RunCommand(Terminal terminal, ClusterOptions cluster, WarehouseOption warehouse, OutputOption form) {
        this(terminal);
        this.cluster = cluster;
        this.warehouse = warehouse;
        this.form = form;
    }

    @Override
    public Integer call() throws Exception {
        Job job;
        try {
            job = job();
        } catch (IllegalArgumentException e) {
            throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
        return run(paths.apply(job));
    }

    int run(Job job) throws Exception {
        Optional<MasterAddresses> masters = cluster.masters(terminal);
        if (masters.isEmpty() && detach) {
            throw CommandException.usage(
                    "--detach needs a cluster that lives on: add --masters HOST:PORT,... or set JANGADA_MASTERS");
        }
        JobSubmission submission = JobSubmission.of(job, masters.isEmpty(), () -> warehouse.find(terminal, masters));
        return masters.isPresent() ? runOnCluster(masters.get(), job, submission) : runEmbedded(submission);
    }

    private int runOnCluster(MasterAddresses masters, Job job, JobSubmission submission) {
        try (MasterClient client = new MasterClient(masters, Jangada.CALL_TIMEOUT)) {
            SharedPathCheck shared = new SharedPathCheck(client, job, terminal::printMessage);
            String id = submit(client, shared.prepare(submission));
            if (detach) {
                terminal.out().println(id);
                return ExitCode.SUCCEEDED;
            }
            announce(id);
            JobWaiter wait = new JobWaiter(terminal, client, id, Optional.of(" --masters " + masters))
                    .requireConvergence(requireConvergence)
                    .onSuccess(shared::verifyOutput);
            try (InterruptHook hook = new InterruptHook(() -> {
                terminal.err().println();
                terminal.printMessage(id + " goes on" + wait.resumeHint(" --masters " + masters));
            })) {
                return wait.await(Optional.ofNullable(timeout), form, cluster.verbose());
            }
        }
    }

    private int runEmbedded(JobSubmission submission) throws Exception {
        EmbeddedCluster embedded = startEmbedded();
        try (AutoCloseable end = terminal.ofOwnProcess() ? embedded::abandon : embedded;
                MasterClient client = new MasterClient(embedded.masters(), Jangada.CALL_TIMEOUT)) {
            String id = submit(client, submission);
            announce(id);
            embedded.onExit(exit -> ended(embedded, id, exit));
            return new JobWaiter(terminal, client, id, Optional.empty())
                    .requireConvergence(requireConvergence)
                    .await(Optional.ofNullable(timeout), form, cluster.verbose());
        }
    }

    private static EmbeddedCluster startEmbedded() {
        try {
            return EmbeddedCluster.start();
        } catch (EmbeddedStartException e) {
            ClassLoaderHandoff.clear(); // nobody will come for the copies of the job's jars
            throw e;
        }
    }

    private static String submit(MasterClient client, JobSubmission submission) {
        return client.submit(UUID.randomUUID().toString(), submission.request(), submission.artifacts());
    }

    private void announce(String id) {
        if (!form.json()) {
            terminal.out().println(id);
            terminal.out().flush();
        }
    }

    /**
     * Says why the process ends before the job, and lets the job clear away what it has written. When user code has called
     * {@code System.exit}, its code is not ours: the job has failed.
     */
    private OptionalInt ended(EmbeddedCluster embedded, String id, Optional<EmbeddedCluster.UserExit> exit) {
        InterruptHook.markEnding();
        terminal.err().println();
        exit.ifPresent(call ->
                terminal.printMessage(id + " failed: " + call.sentence() + ". Nothing was published" + where() + "."));
        String end = cancel(embedded, id, exit.isPresent() ? "user code ended the JVM" : "interrupted");
        if (exit.isEmpty()) {
            terminal.printMessage(end);
        }
        terminal.err().flush();
        return exit.isPresent() && terminal.ofOwnProcess() ? OptionalInt.of(ExitCode.FAILED) : OptionalInt.empty();
    }

    private String where() {
        return output == null ? "" : " at " + output;
    }

    /** With a client of its own, since the waiting thread closes its one when the job has ended. */
    private static String cancel(EmbeddedCluster embedded, String id, String reason) {
        try (MasterClient client = new MasterClient(embedded.masters(), CANCEL_WAIT)) {
            client.cancel(id, reason);
            JobInfo end = client.watch(
                    id, new JobWatch.Options(Optional.of(CANCEL_WAIT), CANCEL_WAIT, info -> {}, message -> {}));
            return end.getState() == JobPhase.SUCCEEDED
                    ? id + " had succeeded already"
                    : id + " is cancelled; nothing was published";
        } catch (JangadaException e) {
            return id + " ends with this process: " + e.getMessage();
        }
    }

    private Job job() {
        Job job = jobCommandLine.job("run");
        if (output != null) {
            job = job.output(output);
        }
        if (overwrite) {
            job = job.overwrite();
        }
        if (append) {
            job = job.append();
        }
        if (attempts != null) {
            job = job.attempts(JobCommandLine.atLeastOne("--attempts", attempts));
        }
        for (Map.Entry<String, String> label : labels.entrySet()) {
            job = job.label(label.getKey(), label.getValue());
        }
        job = withTimeouts(job);
        return displayName == null ? job : job.named(displayName);
    }

    private Job withTimeouts(Job job) {
        Job patient = noSpeculation ? job.withoutSpeculation() : job;
        if (attemptTimeout != null) {
            patient = patient.attemptTimeout(attemptTimeout);
        }
        if (checkpointEvery != null) {
            patient = patient.checkpointEvery(checkpointEvery);
        }
        if (deadline != null) {
            patient = patient.deadline(deadline);
        }
        if (skippableRecords != null) {
            if (skippableRecords < 0) {
                throw CommandException.usage("--skip-records is at least 0, not " + skippableRecords);
            }
            patient = patient.skippableRecords(skippableRecords);
        }
        return patient;
    }
}
