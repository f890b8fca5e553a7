package dev.jangada.cli.job;

import dev.jangada.cli.options.ClusterOptions;
import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.common.ShellWords;
import dev.jangada.protocol.v1.OutputTarget;
import java.util.Optional;

/**
 * Deletes an output or data set by running a job on the cluster. Used by {@code output remove} and {@code data remove}.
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
        try (MasterClient client = cluster.client(terminal)) {
            String id = tokens.submit(
                    terminal,
                    token -> token.submitRemoval(client, location, priority.encoded(), terminal::printMessage));
            JobWaiter waiter = new JobWaiter(
                            terminal, client, id, Optional.of(" --masters " + ShellWords.quote(client.masters())))
                    .reportingSuccess(end -> terminal.printMessage("removed " + name));
            return tokens.token()
                    .awaiting(id, () -> waiter.await(Optional.empty(), new OutputOption(), cluster.verbose()));
        }
    }
}
