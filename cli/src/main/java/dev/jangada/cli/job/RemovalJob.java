package dev.jangada.cli.job;

import dev.jangada.cli.options.OutputOption;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.Jangada;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.shipping.SharedPathCheck;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Removes an output or a data set through a cluster, for {@code output rm} and {@code data rm}. */
final class RemovalJob {

    private RemovalJob() {}

    /**
     * Submits the removal and waits for it.
     *
     * @param place an absolute path, a URI, or the address of a data set
     * @param name what to call it in the message about success
     * @return the exit code
     */
    static int run(Terminal terminal, MasterAddresses masters, boolean verbose, String place, String name) {
        try (MasterClient client = new MasterClient(masters, Jangada.CALL_TIMEOUT)) {
            SharedPathCheck.checkRemoval(client, place);
            String id =
                    client.submit(UUID.randomUUID().toString(), dev.jangada.protocol.RemovalJob.of(place), Map.of());
            return new JobWaiter(terminal, client, id, Optional.of(" --masters " + masters))
                    .reportingSuccess(end -> terminal.printMessage("removed " + name))
                    .await(Optional.empty(), new OutputOption(), verbose);
        }
    }
}
