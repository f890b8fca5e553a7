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
 * Asks one host for pages, as its robots.txt allows, one after the other and with a pause between. What it answers is kept in the job's
 * notes: so a page is fetched once, also if an attempt fails after that, or if two run at a time. Only a request whose attempt dies or
 * stands still before it has noted the answer is made again. Used by one thread.
 */
final class WebHost {
    /** By this name robots.txt speaks to us. */
    private static final String CRAWLER = "jangada";

    private static final String RULES = "/robots.txt";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_BYTES = 16 << 20;
    private static final int SERVER_ERROR = 500;
    private static final int REDIRECT = 300;
    private static final Pattern CHARSET = Pattern.compile("charset=[\"']?([^\\s;\"']+)", Pattern.CASE_INSENSITIVE);
    private static final Type<WebPage> PAGES = Type.record(WebPage.class);

    private static final HttpClient CLIENT = client(HttpClient.Redirect.NEVER);
    private static final HttpClient FOLLOWING = client(HttpClient.Redirect.NORMAL);

    private final Duration pause;
    private final WriteOnceStore notes;
    /** Answers for robots.txt, which each page needs. */
    private final Map<String, WebPage> knownRules = new HashMap<>();

    WebHost(Duration pause, WriteOnceStore notes) {
        this.pause = pause;
        this.notes = notes;
    }

    private static HttpClient client(HttpClient.Redirect redirect) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT)
                .followRedirects(redirect)
                .build();
    }

    /** What the host answers; empty if its robots.txt forbids to ask. */
    Optional<WebPage> page(String url) throws InterruptedException {
        URI parts = URI.create(url);
        String rulesUrl = parts.resolve(RULES).toString();
        WebPage rules = knownRules.get(rulesUrl);
        if (rules == null) {
            rules = once(rulesUrl);
            knownRules.put(rulesUrl, rules);
        }
        if (rules.status() == 0 || rules.status() >= SERVER_ERROR) {
            return Optional.of(
                    new WebPage(url, 0, "", List.of())); // Who can't say what is allowed isn't asked for more.
        }
        Robots robots = Robots.of(rules.status() < REDIRECT ? rules.html() : "", CRAWLER);
        String target = parts.getRawPath() + (parts.getRawQuery() == null ? "" : "?" + parts.getRawQuery());
        return robots.allows(target) ? Optional.of(once(url)) : Optional.empty();
    }

    /** What was answered earlier in this job. */
    static Optional<WebPage> noted(String url, WriteOnceStore notes) {
        return notes.read(url).map(bytes -> PAGES.decoder().decode(bytes, 0, bytes.length));
    }

    /** Takes what is noted, or asks. Attempts go through a host's URLs in the same order, so one request runs at a time. */
    private WebPage once(String url) throws InterruptedException {
        Lease lease = new Lease(notes, url);
        Optional<byte[]> noted = lease.readOrAcquire();
        byte[] bytes = noted.isPresent() ? noted.get() : notes.create(url, encode(ask(url, lease)));
        return PAGES.decoder().decode(bytes, 0, bytes.length);
    }

    private static byte[] encode(WebPage page) {
        ByteSink encoded = new ByteSink(page.html().length());
        PAGES.encode(page, encoded);
        return Arrays.copyOf(encoded.bytes(), encoded.length());
    }

    private WebPage ask(String url, Lease lease) throws InterruptedException {
        boolean isRules = URI.create(url).getPath().equals(RULES);
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .header("User-Agent", CRAWLER)
                .build();
        try {
            lease.holdUntil(new CompletableFuture<>().completeOnTimeout(url, pause.toNanos(), TimeUnit.NANOSECONDS));
            var answer = (isRules ? FOLLOWING : CLIENT)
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
