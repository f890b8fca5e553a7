package dev.jangada.console.http;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/**
 * Enforces the browser security policy of the console. A page may load only its own files and may call only the
 * masters. It may call all of them, so that it survives the failure of the master that served it. Pages from other
 * origins can neither read nor change anything. Thread-safe.
 */
final class BrowserPolicy {
    /**
     * The header that every POST needs, to prevent cross-site request forgery. A form cannot send it, and a script from
     * another origin needs a CORS preflight.
     */
    static final String INTENT = "X-Jangada-Request";

    /** Supplies the HTTP addresses of the masters, as {@code host:port}. */
    private final Supplier<List<String>> consoles;

    private final HttpAuthenticator admission;

    BrowserPolicy(Supplier<List<String>> consoles, HttpAuthenticator admission) {
        this.consoles = consoles;
        this.admission = admission;
    }

    /** Sets the security headers of the response. Returns an error response if the request must be refused. */
    Optional<HttpReply> apply(Request request, Response response) {
        String host = Request.getServerName(request).toLowerCase(Locale.ROOT);
        if (!isOwn(host)) {
            return refuse(
                    request,
                    "'" + host + "' is not a host name of this console",
                    "Use a name in --group or in its certificate (--host), or its IP address.");
        }
        if (admission.needsTls(request)) {
            response.getHeaders()
                    .put(
                            HttpHeader.LOCATION,
                            HttpURI.build(request.getHttpURI()).scheme("https").asString());
            return Optional.of(HttpReply.error(307, "NOT_ENCRYPTED", "this port requires HTTPS", "Use https://."));
        }
        String scheme = request.isSecure() ? "https://" : "http://";
        List<String> origins = consoles.get().stream()
                .flatMap(address -> Stream.of(address, address.replace("127.0.0.1:", "localhost:")))
                .distinct()
                .map(scheme::concat)
                .toList();
        var headers = response.getHeaders();
        headers.put(HttpHeader.CACHE_CONTROL, "no-store");
        headers.put("X-Content-Type-Options", "nosniff");
        headers.put(
                "Content-Security-Policy",
                "default-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'; connect-src 'self' "
                        + String.join(" ", origins));
        String origin = request.getHeaders().get(HttpHeader.ORIGIN);
        if (origin != null && origins.contains(origin)) {
            headers.put(HttpHeader.ACCESS_CONTROL_ALLOW_ORIGIN, origin);
            headers.put(HttpHeader.ACCESS_CONTROL_ALLOW_HEADERS, INTENT + ", Authorization, " + EventStream.LAST_ID);
            headers.put(HttpHeader.ACCESS_CONTROL_MAX_AGE, 600);
        } else if (origin != null
                && !origin.endsWith("://" + request.getHeaders().get(HttpHeader.HOST))) {
            return refuse(
                    request,
                    "a page of " + origin + " may not call this cluster",
                    "Open the console at a master's own address.");
        }
        if (HttpMethod.POST.is(request.getMethod()) && !request.getHeaders().contains(INTENT)) {
            return refuse(
                    request,
                    "a POST without the header " + INTENT + " could come from any web page",
                    "Send that header, with any value.");
        }
        return Optional.empty();
    }

    /** Returns whether {@code host} names this cluster. Rejecting other names prevents DNS rebinding. */
    private boolean isOwn(String host) {
        return host.matches("localhost|[0-9.]+|\\[[0-9a-f:.]+]")
                || Stream.concat(
                                consoles.get().stream().map(address -> address.substring(0, address.lastIndexOf(':'))),
                                admission.certificate().stream().flatMap(own -> own.hosts().stream()))
                        .anyMatch(host::equalsIgnoreCase);
    }

    private Optional<HttpReply> refuse(Request request, String why, String remedy) {
        admission.refusals().refused("foreign_page", "HTTP from " + Request.getRemoteAddr(request) + ": " + why);
        return Optional.of(HttpReply.error(403, "FOREIGN_PAGE", why, remedy));
    }
}
