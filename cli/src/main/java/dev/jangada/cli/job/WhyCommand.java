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

/** {@code jangada why}. */
@Command(
        name = "why",
        description = "Say what a job waits for, or how it has ended; 'jobs explain' tells the whole story.")
public final class WhyCommand implements Callable<Integer> {
    @Parameters(paramLabel = "JOB")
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
            ExplainJobResponse whole = cluster.explanation(job);
            form.print(terminal, whole.toBuilder().clearHistory().clearTasks().build(), () -> {
                StatusReport.print("", whole.getVerdict(), terminal.out());
                if (whole.getJob().getFinishedAtMillis() == 0
                        && !whole.getVerdict().getKind().equals("JOB_WAITING")) {
                    whole.getFindingsList().forEach(finding -> terminal.out().println("* " + finding));
                    if (whole.getHeader().getStale()) {
                        terminal.out().println("* No leader answered, so this may be old: see jangada status.");
                    } else if (whole.getWaitingCount() == 0 && whole.getJob().getAttemptsLive() > 0) {
                        terminal.out()
                                .println("* It waits for its own "
                                        + Format.count(whole.getJob().getAttemptsLive(), "running attempt") + ".");
                    }
                }
            });
            return ExitCode.SUCCEEDED;
        }
    }
}
