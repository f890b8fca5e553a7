package dev.jangada.master.http;

import dev.jangada.protocol.Errors;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.security.Credentials;
import dev.jangada.security.Identity;
import dev.jangada.security.LoginToken;
import dev.jangada.security.Security;
import io.grpc.StatusRuntimeException;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;

/**
 * Finds out who makes an HTTP request: by a {@link LoginToken} as bearer, or by a client certificate. There are no cookies. A master
 * speaks plain HTTP only on loopback and for its probes; {@code jangada console} has a person's certificate, and serves that person only.
 * Thread-safe.
 */
public final class HttpAuthenticator {
    private static final String BEARER = "Bearer ";
    private static final int REMEMBERED_MAX = 1_000;
    private static final long REMEMBERED_NANOS = 10_000_000_000L;

    private final Security security;
    private final BiConsumer<Identity, String> require;
    private final RefusalCounter refusals;

    /** Tokens that were good a moment ago: a signature takes a millisecond. */
    private final Map<String, Identity> verified = new HashMap<>();

    private long forgotAt = System.nanoTime();

    /** With {@code require}, which throws the refusal if somebody may not make a call of {@link Access}. */
    public HttpAuthenticator(Security security, BiConsumer<Identity, String> require, RefusalCounter refusals) {
        this.security = security;
        this.require = require;
        this.refusals = refusals;
    }

    RefusalCounter refusals() {
        return refusals;
    }

    /** What it speaks HTTPS with, if it does. */
    Optional<Credentials> certificate() {
        return security.credentials().filter(own -> !own.identity().isPerson());
    }

    /** Whether {@code request} has come over a network in the clear, though it need not have. */
    boolean needsTls(Request request) {
        return certificate().isPresent()
                && !request.isSecure()
                && !(request.getConnectionMetaData().getLocalSocketAddress() instanceof InetSocketAddress local
                        && local.getAddress().isLoopbackAddress());
    }

    /**
     * Who asks; empty in a cluster without certificates.
     *
     * @throws StatusRuntimeException if it is nobody, or may not make {@code call}
     */
    Optional<Identity> authorize(Request request, String call) {
        try {
            Optional<Identity> caller = security.credentials().map(own -> identify(request, own));
            caller.ifPresent(known -> require.accept(known, call));
            return caller;
        } catch (StatusRuntimeException e) {
            Errors.detailOf(e)
                    .ifPresent(why -> refusals.refused(call + " by HTTP from " + Request.getRemoteAddr(request), why));
            throw e;
        }
    }

    private Identity identify(Request request, Credentials own) {
        String header = request.getHeaders().get(HttpHeader.AUTHORIZATION);
        EndPoint.SslSessionData tls =
                request.getConnectionMetaData().getConnection().getEndPoint().getSslSessionData();
        try {
            if (header != null && header.startsWith(BEARER)) {
                return bearer(header.substring(BEARER.length()), own);
            } else if (tls != null && tls.peerCertificates() != null) {
                return own.verify(tls.sslSession());
            }
            throw new CertificateException("nobody is logged in");
        } catch (CertificateException e) {
            throw Errors.exception(ErrorCode.UNAUTHENTICATED, String.valueOf(e.getMessage()));
        }
    }

    private synchronized Identity bearer(String token, Credentials own) throws CertificateException {
        if (verified.size() >= REMEMBERED_MAX || System.nanoTime() - forgotAt > REMEMBERED_NANOS) {
            verified.clear();
            forgotAt = System.nanoTime();
        }
        Identity person = verified.containsKey(token) ? verified.get(token) : LoginToken.verify(token, own);
        // With the very certificate: this process knows no revocations, and the masters see only its own.
        if (own.identity().isPerson() && !person.equals(own.identity())) {
            throw new CertificateException(
                    "this console serves only the profile of " + own.identity() + ": open a master's own");
        }
        verified.put(token, person);
        return person;
    }
}
