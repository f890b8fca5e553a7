package dev.jangada.cli.job;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.render.JobReport;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.JobStatus;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.shipping.Token;
import dev.jangada.common.ShellWords;
import dev.jangada.protocol.v1.OutputTarget;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Deletes an output or data set by running a job. Used by {@code output remove} and {@code data remove}.
 */
final class RemovalJob {

    private RemovalJob() {}

    /**
     * Submits the removal job and waits for it.
     *
     * @param name the description to use in the success message
     * @return the exit code
     */
    static int run(
            Terminal terminal,
            ClusterOptions cluster,
            TokenOptions tokens,
            OutputTarget location,
            String name,
            PriorityOption priority) {
        Consumer<JobStatus> report = end -> {
            terminal.printMessage("removed " + name);
            JobReport.partitions(end, terminal.err());
        };
        if (location.hasFiles()
                && !terminal.isInEmbeddedSession()
                && cluster.masters(terminal).isEmpty()) {
            try (EmbeddedRun run = new EmbeddedRun(terminal, cluster, null, Optional.empty())) {
                String id = Token.of(Optional.empty(), false, Token.OnStale.REFUSE)
                        .submitRemoval(run.client(), location, priority.encoded(), terminal::printMessage);
                return run.attach(id)
                        .reportingSuccess(report)
                        .await(Optional.empty(), new OutputOption(), cluster.verbose());
            }
        }
        try (MasterClient client = cluster.client(terminal)) {
            String id = tokens.submit(
                    terminal,
                    token -> token.submitRemoval(client, location, priority.encoded(), terminal::printMessage));
            JobWaiter waiter = new JobWaiter(
                            terminal, client, id, Optional.of(" --masters " + ShellWords.quote(client.masters())))
                    .reportingSuccess(report);
            return tokens.token()
                    .awaiting(id, () -> waiter.await(Optional.empty(), new OutputOption(), cluster.verbose()));
        }
    }
}
