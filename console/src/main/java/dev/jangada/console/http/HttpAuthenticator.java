package dev.jangada.console.http;

import dev.jangada.protocol.Errors;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.security.Access;
import dev.jangada.security.Credentials;
import dev.jangada.security.Identity;
import dev.jangada.security.LoginToken;
import dev.jangada.security.Security;
import io.grpc.StatusRuntimeException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates HTTP requests by a bearer {@link LoginToken} or a client certificate. Cookies are not used.
 * Thread-safe.
 *
 * <p>A master with a certificate accepts plain HTTP only on loopback and for health probes. {@code jangada console}
 * runs with a user's certificate and serves only that user.
 */
public final class HttpAuthenticator {
    private static final String BEARER = "Bearer ";

    private static final int REMEMBERED_MAX = 1_000;
    private static final long REMEMBERED_NANOS = 10_000_000_000L;

    private final Security security;
    private final BiConsumer<Identity, String> require;
    private final RefusalCounter refusals;

    /** Recently verified tokens. They are cached because checking a signature takes about a millisecond. */
    private final Map<String, Identity> verified = new HashMap<>();

    private volatile String requiredHeader = "";
    private long forgotAt = System.nanoTime();

    /** Creates an authenticator. {@code require} throws if a caller may not make a call in the {@link Access} table. */
    public HttpAuthenticator(Security security, BiConsumer<Identity, String> require, RefusalCounter refusals) {
        this.security = security;
        this.require = require;
        this.refusals = refusals;
    }

    /** Returns an authenticator for the console of a command, which admits only the bearer of {@code token}. */
    public static HttpAuthenticator ofToken(String token) {
        HttpAuthenticator authenticator =
                new HttpAuthenticator(Security.NONE, (user, call) -> {}, new RefusalCounter());
        authenticator.requiredHeader = BEARER + token;
        return authenticator;
    }

    RefusalCounter refusals() {
        return refusals;
    }

    /** Returns the credentials for serving HTTPS, if there are any. */
    Optional<Credentials> certificate() {
        return security.credentials().filter(own -> !own.identity().isPerson());
    }

    /** Returns whether {@code request} arrived unencrypted over the network although this server offers HTTPS. */
    boolean needsTls(Request request) {
        return certificate().isPresent()
                && !request.isSecure()
                && !(request.getConnectionMetaData().getLocalSocketAddress() instanceof InetSocketAddress local
                        && local.getAddress().isLoopbackAddress());
    }

    /**
     * Authenticates the caller and checks its permission. Returns empty in a cluster without certificates.
     *
     * @throws StatusRuntimeException if the caller is not authenticated or may not make {@code call}
     */
    Optional<Identity> authorize(Request request, String call) {
        String header = Objects.toString(request.getHeaders().get(HttpHeader.AUTHORIZATION), "");
        if (!requiredHeader.isEmpty()
                && !MessageDigest.isEqual(
                        header.getBytes(StandardCharsets.UTF_8), requiredHeader.getBytes(StandardCharsets.UTF_8))) {
            throw Errors.exception(ErrorCode.UNAUTHENTICATED, "open the link that the command printed");
        }
        try {
            Optional<Identity> caller = security.credentials().map(own -> identify(request, own));
            caller.ifPresent(known -> require.accept(known, call));
            return caller;
        } catch (StatusRuntimeException e) {
            Errors.detailOf(e)
                    .filter(why -> !isBeforeLogin(request))
                    .ifPresent(why -> refusals.refused(call + " by HTTP from " + Request.getRemoteAddr(request), why));
            throw e;
        }
    }

    /** A browser that opens the console before its user has logged in is no problem for an operator to look into. */
    private static boolean isBeforeLogin(Request request) {
        EndPoint.SslSessionData tls = tlsOf(request);
        return !request.getHeaders().contains(HttpHeader.AUTHORIZATION)
                && (tls == null || tls.peerCertificates() == null)
                && request.getHeaders().contains("Sec-Fetch-Mode");
    }

    private static EndPoint.@Nullable SslSessionData tlsOf(Request request) {
        return request.getConnectionMetaData().getConnection().getEndPoint().getSslSessionData();
    }

    private Identity identify(Request request, Credentials own) {
        String header = request.getHeaders().get(HttpHeader.AUTHORIZATION);
        EndPoint.SslSessionData tls = tlsOf(request);
        try {
            if (header != null && header.startsWith(BEARER)) {
                return bearer(header.substring(BEARER.length()), own);
            } else if (tls != null && tls.peerCertificates() != null) {
                return own.verify(tls.sslSession());
            }
            throw new CertificateException("you are not logged in");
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
        // Require the same certificate: this process knows no revocations, and the masters see only its own
        // certificate.
        if (own.identity().isPerson() && !person.equals(own.identity())) {
            throw new CertificateException("this console serves only the profile of " + own.identity()
                    + ": open the console of a master instead");
        }
        verified.put(token, person);
        return person;
    }
}
