package dev.jangada.master.ratis;

import dev.jangada.protocol.RefusalCounter;
import dev.jangada.security.Credentials;
import dev.jangada.security.Role;
import dev.jangada.security.Security;
import dev.jangada.security.Tls;
import java.util.EnumSet;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ApplicationProtocolConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.JdkSslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/** Filters the messages of other masters before the raft library sees them. */
final class RaftPort implements GrpcServices.Customizer {
    /**
     * A connection is given up by then, once nothing runs on it: only with a new one is the name looked up again. Streams
     * that are under way may go on for as long as they like.
     */
    private static final long CONNECTION_SECONDS = 5;

    /** A leader has two streams to a follower, and asks for votes and elections beside them. */
    private static final int CALLS_A_CONNECTION_MAX = 100;

    private static final int HANDSHAKE_SECONDS = 10;

    private final RaftPeerId self;
    private final Security security;
    private final RefusalCounter refusals;
    private final AtomicAppends appends = new AtomicAppends();

    RaftPort(RaftPeerId self, Security security, RefusalCounter refusals) {
        this.security = security;
        this.refusals = refusals;
        this.self = self;
    }

    /** For the raft library, so that it has this port. */
    Parameters parameters() {
        Parameters parameters = new Parameters();
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, this);
        // The JDK's TLS: Ratis's own is native code, which it unpacks where that may not be run.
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

    /** From now on, appends to this replica are guarded; it is not known yet when the port is made. */
    void guard(RaftServer.Division division) {
        appends.guard(division);
    }

    @Override
    public NettyServerBuilder customize(NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
        security.credentials().ifPresent(own -> builder.sslContext(serverContext(own)));
        return builder.handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                .intercept(appends)
                .intercept(new CommitBounds())
                .intercept(new MisroutedMessageFilter(self))
                .intercept(new MasterCallsOnly(self, security, refusals)) // the last one is asked first
                .maxConcurrentCallsPerConnection(CALLS_A_CONNECTION_MAX)
                .maxConnectionAge(CONNECTION_SECONDS, TimeUnit.SECONDS);
    }

    /** As at the API port, in Ratis's own copy of Netty; {@link MasterCallsOnly} verifies the callers. */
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
