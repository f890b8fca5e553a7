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

/** {@code jangada status}. */
@Command(
        name = "status",
        description = "Say how the cluster is, and what mends it. Exit code 0: well, 1: degraded, 2: down.")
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
            return switch (status.getVerdict().getSeverity()) {
                case WELL, NOTICE -> 0;
                case DEGRADED -> 1;
                case DOWN, SEVERITY_UNSPECIFIED, UNRECOGNIZED -> 2;
            };
        }
    }
}
