package dev.jangada.master;

import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.MasterStartException;
import io.grpc.ServerMethodDefinition;
import java.util.List;

/**
 * Adds functions to a master that no job needs in order to run. The console is such an extension.
 *
 * <p>The master creates its extension from its {@link MasterParts}, and then uses the methods in the order in which
 * they are declared. An extension must acquire no resources before {@link #start}.
 */
public interface MasterExtension extends AutoCloseable {
    /** Adds nothing. The calls that the master does not implement itself fail with {@code UNIMPLEMENTED}. */
    MasterExtension NONE = new MasterExtension() {};

    /**
     * Returns the calls of the client and peer services that this extension implements. They are authorized and limited
     * like the master's own calls, and may arrive before {@link #start}.
     */
    default List<ServerMethodDefinition<?, ?>> calls() {
        return List.of();
    }

    /**
     * Called once the API port is open, before the leader loop starts. If it throws, the master closes this extension
     * and does not start.
     */
    default void start() throws MasterStartException {}

    /** Called on the leader loop after a batch of this leader was applied. It must be fast and must not block. */
    default void applied(AppliedBatch batch) {}

    /** Called when the master stops, before it closes its ports. */
    @Override
    default void close() {}
}
