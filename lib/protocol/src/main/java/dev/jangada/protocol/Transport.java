package dev.jangada.protocol;

import dev.jangada.protocol.v1.CertificateInfo;
import dev.jangada.security.Credentials;
import dev.jangada.security.Role;
import dev.jangada.security.Security;
import dev.jangada.security.Tls;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.InternalNettyChannelBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Configures TLS and authentication for gRPC channels to a master's API port, and for the server on that port.
 * Thread-safe.
 */
public final class Transport {
    /** The header that carries the secret of an embedded cluster. */
    public static final Metadata.Key<String> SECRET =
            Metadata.Key.of("jangada-secret", Metadata.ASCII_STRING_MARSHALLER);

    /** The message that a master sends to a client without TLS. */
    public static final String WANTS_TLS =
            "this cluster wants a certificate: name a profile as --masters, which 'jangada cluster start' prints or"
                    + " 'jangada security issue user NAME' makes; a server needs --security DIR";

    /**
     * The maximum size of a message from the leader to a worker. A publish task receives all parts of a job in one
     * message.
     */
    public static final int MAX_LEADER_MESSAGE_BYTES = 128 << 20;

    /** The padding with which a worker times its link. It takes a second at 2 Mbit/s. */
    public static final int LINK_SAMPLE_BYTES = 256 << 10;

    /**
     * The time after which any port closes a connection that is silent, or has not finished its handshakes. It is the
     * longest time that a TCP segment is assumed to live (RFC 9293, section 3.4.2), so a slow connection is not
     * mistaken for a dead one.
     */
    public static final int MAX_SILENCE_SECONDS = 120;

    /** The silence after which gRPC sends a ping. It raises any shorter time to this one. */
    public static final int KEEP_ALIVE_SECONDS = 10;

    private Transport() {}

    /**
     * Builds a channel on the shared event loops of gRPC. With certificates, it connects only to masters of this
     * cluster. It replaces a connection on which calls time out and no data arrives.
     */
    public static ManagedChannel open(NettyChannelBuilder builder, Security security) {
        InternalNettyChannelBuilder.useNioTransport(builder); // gRPC accepts a channel factory only with event loops
        return build(builder, security);
    }

    /**
     * Builds a channel as {@link #open(NettyChannelBuilder, Security)} does, on NIO event loops that the caller owns.
     */
    public static ManagedChannel open(NettyChannelBuilder builder, Security security, EventLoopGroup network) {
        return build(builder.eventLoopGroup(network), security);
    }

    private static ManagedChannel build(NettyChannelBuilder builder, Security security) {
        SilentConnections silence = new SilentConnections(System::nanoTime);
        ManagedChannel channel =
                secured(builder.channelFactory(Transport::socket).intercept(silence), security);
        silence.onSilence(channel::enterIdle);
        return channel;
    }

    private static NioSocketChannel socket() {
        NioSocketChannel socket = new NioSocketChannel();
        socket.pipeline().addFirst(new HandshakeTimeouts());
        return socket;
    }

    private static ManagedChannel secured(NettyChannelBuilder builder, Security security) {
        if (security.credentials().isEmpty()) {
            Metadata secret = new Metadata();
            secret.put(SECRET, security.secret());
            return (security.secret().isEmpty()
                            ? builder
                            : builder.intercept(MetadataUtils.newAttachHeadersInterceptor(secret)))
                    .usePlaintext()
                    .build();
        }
        Credentials own = security.credentials().get();
        Reconnecting renewal = new Reconnecting(own);
        ManagedChannel channel = builder.sslContext(Contexts.of(Tls.client(own, Role.MASTER), true))
                .intercept(renewal)
                .build();
        renewal.channel = channel;
        return channel;
    }

    /** Enables TLS on {@code server} for any client. An interceptor must verify each caller. */
    public static void encrypt(NettyServerBuilder server, Credentials own) {
        server.sslContext(Contexts.of(Tls.server(own, false), false));
    }

    /** Describes a process's certificate for operators. */
    public static CertificateInfo describe(Credentials own) {
        String warning = own.warning().orElse("");
        return CertificateInfo.newBuilder()
                .setExpiresAtMillis(own.expiry().toEpochMilli())
                .setIssuedAtMillis(own.identity().issuedMillis())
                .setAuthorityExpiring(own.isAuthorityExpiring())
                .setWarning(warning.substring(0, Math.min(warning.length(), 400)))
                .build();
    }

    /** Returns an explanation if a call failed because the two sides have incompatible security settings. */
    public static Optional<String> mismatch(Status status) {
        for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return Optional.ofNullable(cause.getMessage());
            } else if (cause instanceof NotSslRecordException) {
                return Optional.of(
                        "the master answers without TLS: either it has too many connections from this host, or"
                                + " it runs with --security none and must be named without a profile");
            }
        }
        return status.getCode() == Status.Code.UNAUTHENTICATED
                ? Optional.ofNullable(status.getDescription())
                : Optional.empty();
    }

    /** A separate class, so that a process without certificates loads no TLS classes. */
    private static final class Contexts {
        private Contexts() {}

        static SslContext of(SSLContext context, boolean isClient) {
            ApplicationProtocolConfig http2 = new ApplicationProtocolConfig(
                    ApplicationProtocolConfig.Protocol.ALPN,
                    ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                    ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                    "h2");
            return new JdkSslContext(
                    context,
                    isClient,
                    Tls.CIPHERS,
                    IdentityCipherSuiteFilter.INSTANCE,
                    http2,
                    ClientAuth.OPTIONAL,
                    new String[] {Tls.VERSION},
                    false);
        }
    }

    /**
     * Opens a new connection for the first call after a certificate renewal. Calls in progress continue on the old
     * connection.
     */
    private static final class Reconnecting implements ClientInterceptor {
        private final Credentials own;
        private final AtomicReference<String> shown;
        private volatile @Nullable ManagedChannel channel;

        Reconnecting(Credentials own) {
            this.own = own;
            this.shown = new AtomicReference<>(own.version());
        }

        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            String now = own.version();
            ManagedChannel open = channel;
            if (!shown.getAndSet(now).equals(now) && open != null) {
                open.enterIdle();
            }
            return next.newCall(method, options);
        }
    }
}
