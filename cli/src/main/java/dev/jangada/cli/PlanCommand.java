package dev.jangada.cli;

import dev.jangada.api.plan.PlannedClasses;
import dev.jangada.client.Job;
import dev.jangada.client.shipping.JobSubmission;
import dev.jangada.engine.task.TaskException;
import dev.jangada.worker.task.JobForecast;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada plan}. */
@Command(
        name = "plan",
        description =
                "Show which steps a job would take, and what would move between workers. The job is not run; some of"
                        + " its functions are tried on a sample of the input.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada plan visits-by-country visits=visits.tsv users=users.tsv",
            "  jangada plan com.example.TopUsers visits --jar jobs.jar --slots 16",
        })
final class PlanCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private JobWords words = new JobWords();

    @Option(
            names = "--slots",
            paramLabel = "N",
            description = "how many tasks the cluster runs at a time; default: the processors of this machine")
    private @Nullable Integer slots;

    @Mixin
    private OutputForm form = new OutputForm();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private HomeOption home = new HomeOption();

    PlanCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        int atOnce = slots == null ? Runtime.getRuntime().availableProcessors() : JobWords.atLeastOne("--slots", slots);
        Job job;
        try {
            job = words.job("plan");
        } catch (IllegalArgumentException e) {
            throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
        try {
            JobSubmission.Preview preview =
                    JobSubmission.preview(job, () -> home.find(console, cluster.masters(console)));
            PlanReport report = new PlanReport(job.name(), JobForecast.of(preview.graph(), preview.request(), atOnce));
            if (form.json()) {
                console.out().println(report.json());
            } else {
                report.print(console.out());
            }
        } catch (IOException | TaskException e) {
            throw new CommandException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        } finally {
            PlannedClasses.clear();
        }
        console.out().flush();
        return ExitCode.SUCCEEDED;
    }
}
