package dev.jangada.master.ratis.workaround;

import dev.jangada.common.DaemonThreads;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a Ratis server without waiting for its event loops. Ratis closes the replica within milliseconds,
 * but then waits two seconds for idle event loops.
 */
public final class ServerShutdown {
    private static final Logger LOG = LoggerFactory.getLogger(ServerShutdown.class);
    private static final long TIMEOUT_SECONDS = 10;
    private static final long STEP_MILLIS = 2;

    private ServerShutdown() {}

    /** Starts closing the server in the background. */
    private static Thread begin(RaftServer server) {
        return DaemonThreads.start(server.getId() + "-close", () -> {
            try {
                server.close();
            } catch (IOException | RuntimeException e) {
                LOG.warn("closing the replica failed master={}", server.getId(), e);
            }
        });
    }

    /**
     * Closes a server that has failed to start. Its replica may be running, and must not write once the directory is
     * released.
     */
    public static void afterFailedStart(RaftServer server) {
        try {
            begin(server).join(TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Closes the server, and returns once its log and directory are released. Its port may stay open a little longer.
     */
    public static void complete(RaftServer server, RaftServer.Division division) {
        Thread closer = begin(server);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        try {
            while (closer.isAlive() && division.getInfo().getLifeCycleState() != LifeCycle.State.CLOSED) {
                if (System.nanoTime() - deadline > 0) {
                    LOG.warn("the replica did not close in {} s master={}", TIMEOUT_SECONDS, server.getId());
                    return;
                }
                closer.join(STEP_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
