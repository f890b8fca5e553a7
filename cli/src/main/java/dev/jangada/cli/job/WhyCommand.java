package dev.jangada.cli.job;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.ClusterReader;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.render.StatusReport;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.protocol.v1.ExplainJobResponse;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada why}, a short form of {@code jangada jobs explain}. */
@Command(
        name = "why",
        description = "Show why a job is waiting or how it ended. Use 'jobs explain' for the full history.")
public final class WhyCommand implements Callable<Integer> {
    @Parameters(paramLabel = "JOB", description = "the job's id, such as job-17")
    private String job = "";

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Mixin
    private OutputOption form = new OutputOption();

    private final Terminal terminal;

    public WhyCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            ExplainJobResponse explanation = cluster.explanation(job);
            form.print(
                    terminal,
                    explanation.toBuilder().clearHistory().clearTasks().build(),
                    () -> {
                        StatusReport.print("", explanation.getSummary(), terminal.out());
                        if (explanation.getJob().getFinishedAtMillis() == 0
                                && !explanation.getSummary().getKind().equals("JOB_WAITING")) {
                            explanation
                                    .getFindingsList()
                                    .forEach(finding -> terminal.out().println("* " + finding));
                            if (explanation.getHeader().getStale()) {
                                terminal.out()
                                        .println(
                                                "* No leader responded, so this information may be stale: see jangada status.");
                            } else if (explanation.getWaitingCount() == 0
                                    && explanation.getJob().getAttemptsLive() > 0) {
                                terminal.out()
                                        .println("* The job is waiting for its "
                                                + Format.count(
                                                        explanation.getJob().getAttemptsLive(), "running attempt")
                                                + ".");
                            }
                        }
                    });
            return ExitCode.SUCCEEDED;
        }
    }
}
