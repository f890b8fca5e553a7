package dev.jangada.master.grpc;

import dev.jangada.common.DaemonThreads;
import dev.jangada.master.replication.Leadership;
import dev.jangada.protocol.InProcessTransport;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Hosts the services of a master for callers in the same JVM. Thread-safe. */
public final class InProcessServer implements AutoCloseable {
    private static final int THREADS = 4;

    private final Server server;
    private final ExecutorService threads;

    private InProcessServer(Server server, ExecutorService threads) {
        this.server = server;
        this.threads = threads;
    }

    /** Starts a server at the master's API address, which must be one of the {@link InProcessTransport}. */
    public static InProcessServer start(
            Leadership.MasterAddress master, Authorization callers, List<BindableService> services) {
        Authorization.requireAccessRules(services);
        ExecutorService threads = Executors.newFixedThreadPool(
                Math.max(THREADS, Runtime.getRuntime().availableProcessors()),
                DaemonThreads.named(master.id() + "-api"));
        ServerBuilder<?> builder =
                InProcessTransport.server(master.apiAddress()).executor(threads).intercept(callers);
        services.forEach(builder::addService);
        try {
            return new InProcessServer(builder.build().start(), threads);
        } catch (IOException e) {
            threads.shutdown();
            throw new IllegalStateException("the address " + master.apiAddress() + " is used twice", e);
        }
    }

    /** Ends all calls. The threads stop once they have told the services. */
    @Override
    public void close() {
        try {
            server.shutdownNow().awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        threads.shutdown();
    }
}
