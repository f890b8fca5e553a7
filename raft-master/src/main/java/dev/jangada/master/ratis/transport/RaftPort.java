package dev.jangada.master.ratis.transport;

import dev.jangada.master.ratis.workaround.RequestFilters;
import dev.jangada.protocol.ConnectionCounter;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.Transport;
import dev.jangada.security.Credentials;
import dev.jangada.security.Role;
import dev.jangada.security.Security;
import dev.jangada.security.Tls;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ServerChannel;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.Epoll;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.JdkSslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/**
 * Customizes the gRPC server on the Raft port: TLS, connection limits, and interceptors that filter messages before
 * Ratis sees them.
 */
public final class RaftPort implements GrpcServices.Customizer {
    /**
     * The maximum connection age. Host names are resolved again only for a new connection. Streams in progress may
     * continue for any length of time.
     */
    private static final long CONNECTION_SECONDS = 5;

    /** A leader needs only two streams per follower, plus vote and election requests. */
    private static final int MAX_CALLS_PER_CONNECTION = 100;

    private static final int CLOSE_SECONDS = 10;

    private final RaftPeerId self;
    private final Security security;
    private final RefusalCounter refusals;
    private final RequestFilters filters;
    private final List<ServerChannel> listeners = new CopyOnWriteArrayList<>();

    /** Creates the customizer. {@code filters} see the requests of callers that are masters. */
    public RaftPort(RaftPeerId self, Security security, RefusalCounter refusals, RequestFilters filters) {
        this.self = self;
        this.security = security;
        this.refusals = refusals;
        this.filters = filters;
    }

    /** Returns the Ratis parameters that install this customizer. */
    public Parameters parameters() {
        Parameters parameters = new Parameters();
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, this);
        // Use the JDK's TLS. Ratis would unpack a native library into a directory that may not allow execution.
        security.credentials()
                .ifPresent(own -> GrpcConfigKeys.TLS.setConf(
                        parameters,
                        GrpcTlsConfig.newBuilder()
                                .setKeyManager(Tls.showing(own))
                                .setTrustManager(Tls.trusting(own, Role.MASTER))
                                .setSslProvider(SslProvider.JDK)
                                .setProtocols(Tls.VERSION)
                                .setCipherSuites(Tls.CIPHERS)
                                .setMutualTls(true)
                                .build()));
        return parameters;
    }

    @Override
    public NettyServerBuilder customize(NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
        security.credentials().ifPresent(own -> builder.sslContext(serverContext(own)));
        return filters.addTo(builder)
                .channelFactory(this::listener)
                .handshakeTimeout(Transport.MAX_SILENCE_SECONDS, TimeUnit.SECONDS)
                .intercept(new RaftServiceFilter(self, security, refusals)) // the last interceptor runs first
                .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                .maxConnectionAge(CONNECTION_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * Creates a listener that limits connections before the TLS handshake. Its channel type matches the Ratis event
     * loops.
     */
    private ServerChannel listener() {
        ConnectionCounter connections = new ConnectionCounter("raft", refusals);
        ServerChannel listener = Epoll.isAvailable() ? new EpollServerSocketChannel() : new NioServerSocketChannel();
        listener.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                Channel connection = (Channel) accepted;
                if (connection.remoteAddress() instanceof InetSocketAddress from
                        && connections.opened(from.getAddress()).isEmpty()) {
                    // The connection has no event loop yet, so a close listener could not run. A handler waits for one.
                    connection.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
                        @Override
                        public void channelUnregistered(ChannelHandlerContext ended) {
                            connections.closed(from.getAddress());
                            ended.fireChannelUnregistered();
                        }
                    });
                    context.fireChannelRead(connection);
                } else {
                    connection.unsafe().closeForcibly();
                }
            }
        });
        listeners.add(listener);
        return listener;
    }

    /**
     * Stops listening, and returns once another server can use the port. Ratis would do that only after its replica has
     * closed.
     */
    public void close() {
        filters.close();
        for (ServerChannel listener : listeners) {
            if (listener.isOpen() && listener.isRegistered()) {
                listener.close().awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
            }
        }
    }

    /**
     * Returns the API port's TLS settings for the shaded Netty of Ratis. {@link RaftServiceFilter} verifies the
     * callers.
     */
    private static SslContext serverContext(Credentials own) {
        ApplicationProtocolConfig http2 = new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                "h2");
        return new JdkSslContext(
                Tls.server(own, false),
                false,
                Tls.CIPHERS,
                IdentityCipherSuiteFilter.INSTANCE,
                http2,
                ClientAuth.OPTIONAL,
                new String[] {Tls.VERSION},
                false);
    }
}
