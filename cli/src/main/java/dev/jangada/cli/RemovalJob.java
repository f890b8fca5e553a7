package dev.jangada.cli;

import dev.jangada.client.Jangada;
import dev.jangada.client.rpc.MasterAddresses;
import dev.jangada.client.rpc.MasterClient;
import dev.jangada.client.shipping.SharedPaths;
import dev.jangada.protocol.Removal;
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
    static int run(Console console, MasterAddresses masters, boolean verbose, String place, String name) {
        try (MasterClient client = new MasterClient(masters, Jangada.CALL_PATIENCE)) {
            SharedPaths.checkRemoval(client, place);
            String id = client.submit(UUID.randomUUID().toString(), Removal.of(place), Map.of());
            return new JobWait(console, client, id, Optional.of(" --masters " + masters))
                    .reportingSuccess(end -> console.say("removed " + name))
                    .await(Optional.empty(), new OutputForm(), verbose);
        }
    }
}
