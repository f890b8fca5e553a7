package dev.jangada.cli;

import dev.jangada.protocol.v1.ExplainJobResponse;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code jangada why}. */
@Command(
        name = "why",
        description = "Say what a job waits for, or how it has ended; 'jobs explain' tells the whole story.")
final class WhyCommand implements Callable<Integer> {
    @Parameters(paramLabel = "JOB")
    private String job = "";

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Mixin
    private OutputForm form = new OutputForm();

    private final Console console;

    WhyCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws Exception {
        try (ClusterReader cluster = new ClusterReader(console, options)) {
            ExplainJobResponse whole = cluster.explanation(job);
            form.print(console, whole.toBuilder().clearHistory().clearTasks().build(), () -> {
                StatusReport.print("", whole.getVerdict(), console.out());
                if (whole.getJob().getFinishedAtMillis() == 0
                        && !whole.getVerdict().getKind().equals("JOB_WAITING")) {
                    whole.getFindingsList().forEach(finding -> console.out().println("* " + finding));
                    if (whole.getHeader().getStale()) {
                        console.out().println("* No leader answered, so this may be old: see jangada status.");
                    } else if (whole.getWaitingCount() == 0 && whole.getJob().getAttemptsLive() > 0) {
                        console.out()
                                .println("* It waits for its own "
                                        + Format.count(whole.getJob().getAttemptsLive(), "running attempt") + ".");
                    }
                }
            });
            return ExitCode.SUCCEEDED;
        }
    }
}
