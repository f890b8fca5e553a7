package dev.jangada.cli.job;

import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.Jangada;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.shipping.SharedPathCheck;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.OutputTarget;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Deletes an output or data set by running a job on the cluster. Used by {@code output rm} and {@code data rm}. */
final class RemovalJob {

    private RemovalJob() {}

    /**
     * Submits the removal job and waits for it.
     *
     * @param name the description to use in the success message
     * @return the exit code
     */
    static int run(Terminal terminal, MasterAddresses masters, boolean verbose, OutputTarget location, String name) {
        try (MasterClient client = new MasterClient(masters, Jangada.CALL_TIMEOUT)) {
            SharedPathCheck.checkRemoval(client, location);
            String id = client.submit(UUID.randomUUID().toString(), JobRequests.removal(location), Map.of());
            return new JobWaiter(terminal, client, id, Optional.of(" --masters " + masters))
                    .reportingSuccess(end -> terminal.printMessage("removed " + name))
                    .await(Optional.empty(), new OutputOption(), verbose);
        }
    }
}
