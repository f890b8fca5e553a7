package dev.jangada.master.http;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/**
 * Says what browsers may do. A page runs only its own files, and talks only to the masters: to all of them, so that it outlives the
 * one that served it. Pages from anywhere else can neither read nor change anything. Thread-safe.
 *
 * @param consoles gives the HTTP addresses of the masters, {@code host:port}
 */
record BrowserPolicy(Supplier<List<String>> consoles) {
    /** A header that a POST must have: no form can send it, and no foreign script without asking first. */
    static final String INTENT = "X-Jangada-Request";

    /** Sets the headers of every answer, and returns the refusal if {@code request} is to be refused. */
    Optional<Answer> apply(Request request, Response response) {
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
            headers.put(HttpHeader.ACCESS_CONTROL_ALLOW_HEADERS, INTENT + ", " + EventStream.LAST_ID);
            headers.put(HttpHeader.ACCESS_CONTROL_MAX_AGE, 600);
        } else if (origin != null
                && !origin.endsWith("://" + request.getHeaders().get(HttpHeader.HOST))) {
            return Optional.of(Answer.error(
                    403,
                    "FOREIGN_PAGE",
                    "a page of " + origin + " may not call this cluster",
                    "Open the console at a master's own address."));
        }
        if (HttpMethod.POST.is(request.getMethod()) && !request.getHeaders().contains(INTENT)) {
            return Optional.of(Answer.error(
                    403,
                    "FOREIGN_PAGE",
                    "a POST without the header " + INTENT + " could come from any web page",
                    "Send that header, with any value."));
        }
        return Optional.empty();
    }
}
