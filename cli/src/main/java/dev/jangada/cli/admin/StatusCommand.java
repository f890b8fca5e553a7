package dev.jangada.cli.admin;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.ClusterReader;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.render.StatusReport;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.protocol.v1.StatusResponse;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code jangada status}, which reports the health of the cluster. */
@Command(
        name = "status",
        description = "Show the health of the cluster and how to fix any problems. Exits with 0 if it is"
                + " healthy, 1 if degraded and 2 if down.")
public final class StatusCommand implements Callable<Integer> {

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Mixin
    private OutputOption form = new OutputOption();

    private final Terminal terminal;

    public StatusCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        try (ClusterReader cluster = new ClusterReader(terminal, options)) {
            StatusResponse status = cluster.verifiedStatus();
            form.print(terminal, status, () -> StatusReport.print(status, terminal.out()));
            return switch (status.getSummary().getSeverity()) {
                case HEALTHY, NOTICE -> 0;
                case DEGRADED -> 1;
                case DOWN, SEVERITY_UNSPECIFIED, UNRECOGNIZED -> 2;
            };
        }
    }
}
