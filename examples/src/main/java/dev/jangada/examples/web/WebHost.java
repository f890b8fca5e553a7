package dev.jangada.examples.web;

import dev.jangada.api.WriteOnceStore;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fetches pages from one host sequentially, with a pause between requests and as its robots.txt allows. Not
 * thread-safe.
 *
 * <p>Responses are recorded in the job's write-once store, so retried and speculative attempts do not fetch a page
 * again. A request is repeated only if its attempt dies or stalls before recording the response.
 */
final class WebHost {
    /** The user agent, which also selects the rules in robots.txt. */
    private static final String CRAWLER = "jangada";

    private static final String ROBOTS_PATH = "/robots.txt";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_BYTES = 16 << 20;
    private static final int SERVER_ERROR = 500;
    private static final int REDIRECT = 300;
    private static final Pattern CHARSET = Pattern.compile("charset=[\"']?([^\\s;\"']+)", Pattern.CASE_INSENSITIVE);
    private static final Type<WebPage> PAGE_TYPE = Type.record(WebPage.class);

    private static final HttpClient CLIENT = client(HttpClient.Redirect.NEVER);
    private static final HttpClient REDIRECTING_CLIENT = client(HttpClient.Redirect.NORMAL);

    private final Duration pause;
    private final WriteOnceStore store;
    /** Caches the robots.txt responses, which are needed for every page. */
    private final Map<String, WebPage> knownRules = new HashMap<>();

    WebHost(Duration pause, WriteOnceStore store) {
        this.pause = pause;
        this.store = store;
    }

    private static HttpClient client(HttpClient.Redirect redirect) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT)
                .followRedirects(redirect)
                .build();
    }

    /** Returns the response for {@code url}, or empty if robots.txt disallows it. */
    Optional<WebPage> page(String url) throws InterruptedException {
        URI parts = URI.create(url);
        String rulesUrl = parts.resolve(ROBOTS_PATH).toString();
        WebPage rules = knownRules.get(rulesUrl);
        if (rules == null) {
            rules = fetchOnce(rulesUrl);
            knownRules.put(rulesUrl, rules);
        }
        if (rules.status() == 0 || rules.status() >= SERVER_ERROR) {
            return Optional.of(
                    new WebPage(url, 0, "", List.of())); // RFC 9309: an unreachable robots.txt disallows everything.
        }
        Robots robots = Robots.of(rules.status() < REDIRECT ? rules.html() : "", CRAWLER);
        String target = parts.getRawPath() + (parts.getRawQuery() == null ? "" : "?" + parts.getRawQuery());
        return robots.allows(target) ? Optional.of(fetchOnce(url)) : Optional.empty();
    }

    /** Returns the response that this job recorded for {@code url}, if any. */
    static Optional<WebPage> stored(String url, WriteOnceStore store) {
        return store.read(url).map(bytes -> PAGE_TYPE.decoder().decode(bytes, 0, bytes.length));
    }

    /**
     * Returns the recorded response, or fetches and records it. Concurrent attempts process a host's URLs in the same
     * order, so only one request to the host runs at a time.
     */
    private WebPage fetchOnce(String url) throws InterruptedException {
        Lease lease = new Lease(store, url);
        Optional<byte[]> stored = lease.readOrAcquire();
        byte[] bytes = stored.isPresent() ? stored.get() : store.create(url, encode(fetch(url, lease)));
        return PAGE_TYPE.decoder().decode(bytes, 0, bytes.length);
    }

    private static byte[] encode(WebPage page) {
        ByteSink encoded = new ByteSink(page.html().length());
        PAGE_TYPE.encode(page, encoded);
        return Arrays.copyOf(encoded.bytes(), encoded.length());
    }

    private WebPage fetch(String url, Lease lease) throws InterruptedException {
        boolean isRules = URI.create(url).getPath().equals(ROBOTS_PATH);
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .header("User-Agent", CRAWLER)
                .build();
        try {
            lease.holdUntil(new CompletableFuture<>().completeOnTimeout(url, pause.toNanos(), TimeUnit.NANOSECONDS));
            var answer = (isRules ? REDIRECTING_CLIENT : CLIENT)
                    .sendAsync(request, HttpResponse.BodyHandlers.ofInputStream())
                    .thenApply(response -> read(url, isRules, response));
            try {
                return lease.holdUntil(answer.copy().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
            } finally {
                answer.cancel(true);
            }
        } catch (ExecutionException e) {
            return new WebPage(url, 0, "", List.of());
        }
    }

    private static WebPage read(String url, boolean isRules, HttpResponse<InputStream> response) {
        int status = response.statusCode();
        String type = response.headers().firstValue("Content-Type").orElse("");
        try (InputStream body = response.body()) {
            if (isRules) {
                return new WebPage(url, status, new String(body.readNBytes(MAX_BYTES), charset(type)), List.of());
            } else if (status < REDIRECT && type.startsWith("text/html")) {
                return WebPage.of(url, status, new String(body.readNBytes(MAX_BYTES), charset(type)));
            }
            Optional<String> target = response.headers().firstValue("Location").flatMap(to -> WebPage.resolve(url, to));
            return new WebPage(url, status, "", target.stream().toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Charset charset(String type) {
        Matcher named = CHARSET.matcher(type);
        try {
            return named.find() ? Charset.forName(named.group(1)) : StandardCharsets.UTF_8;
        } catch (IllegalArgumentException e) {
            return StandardCharsets.UTF_8;
        }
    }
}
