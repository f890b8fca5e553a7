package dev.jangada.master.grpc;

import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.Transport;
import dev.jangada.protocol.v1.PeerGrpc;
import dev.jangada.protocol.v1.WorkerGrpc;
import dev.jangada.security.Credentials;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.grpc.ServerMethodDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The gRPC server on a master's API port. It hosts the client, worker and peer services. */
public final class ApiServer implements AutoCloseable {
    private static final int MESSAGE_BYTES_MAX = 4 << 20;
    private static final int HEADER_BYTES_MAX = 16 << 10;
    private static final int MAX_CALLS_PER_CONNECTION = 200;
    private static final int CLIENTS_KEEP_ALIVE_SECONDS = 2;
    private static final int DESCRIBING_THREADS = 4;
    private static final int IDLE_MINUTES = 5;
    private static final int STOP_TIMEOUT_MILLIS = 500;

    private final Server server;
    private final Runnable release;

    private ApiServer(Server server, Runnable release) {
        this.server = server;
        this.release = release;
    }

    /** Starts a server at {@code address}. Port 0 selects any free port. */
    public static ApiServer start(
            String master,
            InetSocketAddress address,
            Authorization callers,
            RefusalCounter refusals,
            List<BindableService> services)
            throws MasterStartException {
        Authorization.requireAccessRules(services);
        int cores = Runtime.getRuntime().availableProcessors();
        ExecutorService threads =
                Executors.newFixedThreadPool(Math.max(4, cores), new DefaultThreadFactory(master + "-api", true));
        ExecutorService describing =
                Executors.newFixedThreadPool(DESCRIBING_THREADS, new DefaultThreadFactory(master + "-describe", true));
        ScheduledExecutorService timer =
                Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory(master + "-api-timer", true));
        EventLoopGroup network = new MultiThreadIoEventLoopGroup(
                2 * cores, new DefaultThreadFactory(master + "-api-io", true), NioIoHandler.newFactory());
        Runnable release = () -> {
            threads.shutdown();
            describing.shutdown();
            timer.shutdown();
            var unused = network.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        };
        Optional<Credentials> credentials = callers.security().credentials();
        UnreadResponseLimiter answers = new UnreadResponseLimiter(unaryMethods(services), timer);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(address)
                .executor(threads)
                .bossEventLoopGroup(network)
                .workerEventLoopGroup(network)
                .channelFactory(() -> new ApiListener(refusals, credentials.isPresent()))
                .maxConnectionIdle(IDLE_MINUTES, TimeUnit.MINUTES)
                .handshakeTimeout(Transport.MAX_SILENCE_SECONDS, TimeUnit.SECONDS)
                .addStreamTracerFactory(answers)
                .intercept(answers)
                .intercept(callers)
                .intercept(new RefusalInterceptor(refusals))
                .callExecutor(new CallThreads(describing))
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .maxInboundMetadataSize(HEADER_BYTES_MAX)
                .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                .keepAliveTime(Transport.KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(Transport.MAX_SILENCE_SECONDS - Transport.KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveTime(CLIENTS_KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true);
        services.forEach(builder::addService);
        credentials.ifPresent(own -> Transport.encrypt(builder, own));
        try {
            return new ApiServer(builder.build().start(), release);
        } catch (IOException e) {
            release.run();
            throw new MasterStartException(
                    Reason.ADDRESS_UNAVAILABLE,
                    "master " + master + " cannot listen at " + address.getHostString() + ":" + address.getPort()
                            + " for clients and workers: stop the process that uses "
                            + "this port, or choose another API address",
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
     * Chooses the threads of the calls that do not use the common pool.
     *
     * <p>Worker sessions run directly on the network thread, because a thread hand-off would dominate the cost of
     * thousands of heartbeats per second. {@code WorkerService} therefore must not block: it only queues reports, and
     * reads the state briefly for a Hello.
     *
     * @param describing runs the calls in which this master describes itself. They must be answered even if all other
     *     calls wait for a disk that hangs, or that would look like a fault of the network.
     */
    private record CallThreads(Executor describing) implements ServerCallExecutorSupplier {
        @Override
        public <Q, A> @Nullable Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
            if (call.getMethodDescriptor().equals(WorkerGrpc.getSessionMethod())) {
                return Runnable::run;
            }
            return call.getMethodDescriptor().equals(PeerGrpc.getDescribeMethod()) ? describing : null;
        }
    }

    /** Returns the port that the server listens on. */
    public int port() {
        return server.getPort();
    }

    /** Closes all calls and connections. */
    @Override
    public void close() {
        server.shutdown();
        try {
            if (!server.awaitTermination(STOP_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
                server.shutdownNow();
            }
        } catch (InterruptedException e) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
        release.run();
    }
}
