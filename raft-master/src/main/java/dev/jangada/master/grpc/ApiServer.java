package dev.jangada.master.grpc;

import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.v1.WorkerGrpc;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The API port: one gRPC server for all services. */
public final class ApiServer implements AutoCloseable {
    private static final int MESSAGE_BYTES_MAX = 4 << 20;
    private static final int HEADER_BYTES_MAX = 16 << 10;
    private static final int CALLS_A_CONNECTION_MAX = 200;
    private static final int CONNECTIONS_OF_ADDRESS_MAX = 1_024;
    private static final int CONNECTIONS_MAX = 4_096;
    private static final int HANDSHAKE_SECONDS = 10;
    private static final int KEEP_ALIVE_SECONDS = 10;
    private static final int KEEP_ALIVE_ANSWER_SECONDS = 5;
    private static final int CLIENTS_KEEP_ALIVE_SECONDS = 2;
    private static final int STOP_WITHIN_MILLIS = 500;

    private final Server server;
    private final ExecutorService threads;
    private final ScheduledExecutorService timer;

    private ApiServer(Server server, ExecutorService threads, ScheduledExecutorService timer) {
        this.server = server;
        this.threads = threads;
        this.timer = timer;
    }

    /** Serves at {@code address}; port 0 takes any free one. */
    public static ApiServer start(
            String master, InetSocketAddress address, RefusalCounter refusals, List<BindableService> services)
            throws MasterStartException {
        AtomicInteger count = new AtomicInteger();
        ExecutorService threads =
                Executors.newFixedThreadPool(Math.max(4, Runtime.getRuntime().availableProcessors()), work -> {
                    Thread thread = new Thread(work, master + "-api-" + count.incrementAndGet());
                    thread.setDaemon(true);
                    return thread;
                });
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(work -> {
            Thread thread = new Thread(work, master + "-api-timer");
            thread.setDaemon(true);
            return thread;
        });
        AnswerBounds answers = new AnswerBounds(unaryMethods(services), timer);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(address)
                .executor(threads)
                .addTransportFilter(new ConnectionBounds(CONNECTIONS_OF_ADDRESS_MAX, CONNECTIONS_MAX, refusals))
                .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                .addStreamTracerFactory(answers)
                .intercept(answers)
                .intercept(new RefusalInterceptor(refusals))
                .callExecutor(ApiServer::ownThread)
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .maxInboundMetadataSize(HEADER_BYTES_MAX)
                .maxConcurrentCallsPerConnection(CALLS_A_CONNECTION_MAX)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_ANSWER_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveTime(CLIENTS_KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
        services.forEach(builder::addService);
        try {
            return new ApiServer(builder.build().start(), threads, timer);
        } catch (IOException e) {
            threads.shutdown();
            timer.shutdown();
            throw new MasterStartException(
                    Reason.ADDRESS_UNAVAILABLE,
                    "master " + master + " can't listen at " + address.getHostString() + ":" + address.getPort()
                            + " for clients and workers: stop what listens there, or give another api address",
                    e);
        }
    }

    private static Set<String> unaryMethods(List<BindableService> services) {
        return services.stream()
                .flatMap(service -> service.bindService().getMethods().stream())
                .map(ServerMethodDefinition::getMethodDescriptor)
                .filter(method -> method.getType() == MethodDescriptor.MethodType.UNARY)
                .map(MethodDescriptor::getFullMethodName)
                .collect(Collectors.toSet());
    }

    /**
     * What workers say is taken in by the thread that reads it from the network: for thousands of heartbeats a second, waking another
     * one costs more than all else. So {@link WorkerService} must not block; reports go into a queue, and a Hello takes a short look at
     * the applied state.
     */
    private static <Q, A> @Nullable Executor ownThread(ServerCall<Q, A> call, Metadata headers) {
        return call.getMethodDescriptor().equals(WorkerGrpc.getSessionMethod()) ? Runnable::run : null;
    }

    /** The port that it listens on. */
    public int port() {
        return server.getPort();
    }

    /** Ends all calls and connections. */
    @Override
    public void close() {
        server.shutdown();
        try {
            if (!server.awaitTermination(STOP_WITHIN_MILLIS, TimeUnit.MILLISECONDS)) {
                server.shutdownNow();
            }
        } catch (InterruptedException e) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
        threads.shutdown();
        timer.shutdown();
    }
}
