package dev.jangada.cli;

import dev.jangada.protocol.v1.StatusResponse;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada status}. */
@Command(
        name = "status",
        description = "Say how the cluster is, and what mends it. Exit code 0: well, 1: degraded, 2: down.")
final class StatusCommand implements Callable<Integer> {

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Mixin
    private OutputForm form = new OutputForm();

    private final Console console;

    StatusCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws Exception {
        try (ClusterReader cluster = new ClusterReader(console, options)) {
            StatusResponse status = cluster.verifiedStatus();
            form.print(console, status, () -> StatusReport.print(status, console.out()));
            return switch (status.getVerdict().getSeverity()) {
                case WELL, NOTICE -> 0;
                case DEGRADED -> 1;
                case DOWN, SEVERITY_UNSPECIFIED, UNRECOGNIZED -> 2;
            };
        }
    }
}
