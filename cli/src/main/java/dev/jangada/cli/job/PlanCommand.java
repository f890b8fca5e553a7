package dev.jangada.cli.job;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.options.WarehouseOption;
import dev.jangada.cli.render.PlanReport;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.Job;
import dev.jangada.client.internal.shipping.JobSettings;
import dev.jangada.client.internal.shipping.JobSubmission;
import dev.jangada.console.graph.GraphMermaid;
import dev.jangada.console.graph.GraphSvg;
import dev.jangada.console.view.GraphView;
import dev.jangada.engine.task.TaskException;
import dev.jangada.protocol.v1.JobGraphResponse;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.security.Credentials;
import dev.jangada.usercode.loader.ClassLoaderHandoff;
import dev.jangada.worker.task.plan.PlanPreview;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code jangada plan}, which previews the execution plan of a job. */
@Command(
        name = "plan",
        description = "Show the steps and shuffles of a job without running it. Some of the job's"
                + " functions run on a sample of the input. For a streaming job, omit JOB and give the"
                + " options of 'jangada stream'.",
        customSynopsis = "jangada plan [OPTIONS] JOB INPUT...",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada plan visits-by-country visits=visits.tsv users=users.tsv",
            "  jangada plan com.example.TopUsers visits --jar jobs.jar --total-slots 16",
            "  jangada plan pagerank links.tsv --graph svg > pagerank.svg",
            "  jangada plan books --mapper ./map.py --reducer sum --file map.py",
        })
public final class PlanCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private JobCommandLine jobCommandLine;

    @Option(
            names = "--total-slots",
            paramLabel = "N",
            description = "number of task slots to plan for (default: the cores of this machine)")
    private @Nullable Integer slots;

    @Option(
            names = "--graph",
            paramLabel = "svg|mermaid",
            description = "print the graph of the steps in this format instead of a table")
    private @Nullable GraphFormat graph;

    /** The formats of a graph. */
    enum GraphFormat {
        SVG,
        MERMAID
    }

    @Mixin
    private OutputOption form = new OutputOption();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private WarehouseOption warehouse = new WarehouseOption();

    public PlanCommand(Terminal terminal) {
        this(terminal, new JobCommandLine.OfPlan());
    }

    PlanCommand(Terminal terminal, JobCommandLine jobCommandLine) {
        this.terminal = terminal;
        this.jobCommandLine = jobCommandLine;
    }

    @Override
    public Integer call() {
        int totalSlots = slots == null
                ? Runtime.getRuntime().availableProcessors()
                : JobCommandLine.atLeastOne("--total-slots", slots);
        if (graph != null && form.json()) {
            throw CommandException.usage("--graph and --json both choose what to print: use one of them");
        }
        Job job;
        try {
            job = jobCommandLine.job("plan", terminal, name -> warehouse.schemas(terminal, cluster, name));
        } catch (IllegalArgumentException e) {
            throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
        try {
            JobSubmission.Preview preview = JobSubmission.preview(job, () -> warehouse.find(terminal, cluster));
            PlanReport report = new PlanReport(
                    JobSettings.of(job).name(),
                    PlanPreview.of(preview.graph(), preview.definition(), asUser(preview.request()), totalSlots));
            if (graph != null) {
                JobGraphResponse steps = GraphView.ofPlan(
                        report.forecast().steps().stream()
                                .map(PlanPreview.Step::node)
                                .toList(),
                        preview.request().getInputsList());
                terminal.out().print(graph == GraphFormat.SVG ? GraphSvg.file(steps) : GraphMermaid.of(steps));
            } else if (form.json()) {
                terminal.out().println(report.json());
            } else {
                report.print(terminal.out());
            }
        } catch (JobDefinitionException e) {
            throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        } catch (IOException | TaskException e) {
            throw new CommandException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        } finally {
            ClassLoaderHandoff.clear();
        }
        terminal.out().flush();
        return ExitCode.SUCCEEDED;
    }

    /** Names the job's owner as the masters would, because each user has a separate part of a cache. */
    private JobRequest asUser(JobRequest request) {
        return cluster.masters(terminal)
                .flatMap(masters -> masters.security().credentials())
                .map(Credentials::identity)
                .map(user -> request.toBuilder().setSubmitter(user.name()).build())
                .orElse(request);
    }
}
