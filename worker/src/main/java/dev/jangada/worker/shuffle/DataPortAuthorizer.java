package dev.jangada.worker.shuffle;

import dev.jangada.protocol.ConnectionCounter;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.Transport;
import dev.jangada.security.Access;
import dev.jangada.security.Credentials;
import dev.jangada.security.Identity;
import dev.jangada.security.Security;
import dev.jangada.security.Tls;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.AttributeKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/**
 * Sets up TLS on a data port's connections, and serves a job's outputs only to clients that have its job certificate.
 * An open connection loses its access when that certificate expires, or when the worker that signed it is revoked.
 * Thread-safe.
 */
public final class DataPortAuthorizer {
    private static final AttributeKey<Reader> READER = AttributeKey.valueOf("reader");
    private static final long VERIFIED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Security security;
    private final RefusalCounter refusals;
    private final ConnectionCounter connections;

    /**
     * Allows session resumption, because every reduce task connects to every worker. Each connection is still verified.
     */
    private final Optional<SSLContext> tls;

    /** The time before which certificates are revoked, by worker or pool. */
    private final Map<String, Long> revoked = new ConcurrentHashMap<>();

    private volatile boolean awaitsRevocations;

    /** The client of a connection, and the worker that has signed its certificate. */
    private record Reader(Identity identity, Identity signer, long verifiedAtNanos) {}

    public DataPortAuthorizer(Security security, RefusalCounter refusals) {
        this.security = security;
        this.refusals = refusals;
        this.connections = new ConnectionCounter("data", refusals);
        this.tls = security.credentials().map(own -> Tls.server(own, true));
    }

    /** Makes the port serve no output until {@link #revoke} has said who is revoked. */
    public void awaitRevocations() {
        awaitsRevocations = encrypts();
    }

    /** Adds revocations. Like those of the masters, their times never decrease. */
    public void revoke(Map<String, Long> issuedBeforeMillis) {
        issuedBeforeMillis.forEach((subject, millis) -> revoked.merge(subject, millis, Math::max));
        awaitsRevocations = false;
    }

    boolean awaitsRevocations() {
        return awaitsRevocations;
    }

    boolean encrypts() {
        return tls.isPresent();
    }

    /** Returns whether a connection is accepted. If so, it is ready for the protocol handlers to be added. */
    boolean accept(Channel connection) {
        InetAddress from = address(connection);
        if (connections.opened(from).isPresent()) {
            return false;
        }
        connection.closeFuture().addListener(closed -> connections.closed(from));
        tls.ifPresent(context -> {
            SSLEngine engine = context.createSSLEngine();
            engine.setUseClientMode(false);
            engine.setWantClientAuth(true);
            engine.setEnabledProtocols(new String[] {Tls.VERSION});
            engine.setEnabledCipherSuites(new String[] {Tls.BULK_CIPHER});
            SslHandler handler = new SslHandler(engine);
            handler.setHandshakeTimeout(Transport.MAX_SILENCE_SECONDS, TimeUnit.SECONDS);
            handler.handshakeFuture().addListener(done -> {
                // A timeout shows a broken link or a paused peer, and says nothing about who connected.
                if (done.cause() instanceof SSLException && !(done.cause() instanceof SslHandshakeTimeoutException)) {
                    refusals.refused(
                            "unauthenticated",
                            from.getHostAddress()
                                    + " failed the TLS handshake at the data port: it does not use TLS, or replays"
                                    + " recorded traffic");
                }
            });
            connection.pipeline().addLast(handler);
        });
        return true;
    }

    private static InetAddress address(Channel connection) {
        return ((InetSocketAddress) connection.remoteAddress()).getAddress();
    }

    /** Throws unless the client may read the outputs of {@code step}. */
    void admit(Channel connection, String step) throws FetchException {
        if (!security.secret().isEmpty()) {
            throw FetchException.gone("an embedded worker does not serve map outputs", null);
        }
        if (security.credentials().isEmpty()) {
            return;
        }
        try {
            Reader known = verified(connection, security.credentials().get());
            Identity reader = known.identity();
            if (known.signer().issuedMillis()
                    < revoked.getOrDefault(known.signer().toString(), 0L)) {
                throw new CertificateException("the certificate of " + known.signer() + " is revoked");
            }
            Optional<String> refusal = Access.refusal(reader, Access.FETCH);
            if (refusal.isPresent() || !(step + "-").startsWith(reader.name() + "-")) {
                throw refuse(
                        connection,
                        "forbidden",
                        refusal.orElse("the certificate of " + reader.name() + " is not valid for other jobs"));
            }
        } catch (CertificateException e) {
            throw refuse(connection, "unauthenticated", String.valueOf(e.getMessage()));
        }
    }

    private static Reader verified(Channel connection, Credentials own) throws CertificateException {
        Reader reader = connection.attr(READER).get();
        if (reader == null || System.nanoTime() - reader.verifiedAtNanos() > VERIFIED_NANOS) {
            SSLSession session =
                    connection.pipeline().get(SslHandler.class).engine().getSession();
            reader = new Reader(own.verify(session), Credentials.holderOfKey(session), System.nanoTime());
            connection.attr(READER).set(reader);
        }
        return reader;
    }

    private FetchException refuse(Channel connection, String reason, String why) {
        refusals.refused(reason, "a fetch from " + address(connection).getHostAddress() + ": " + why);
        return FetchException.gone(why, null);
    }
}
