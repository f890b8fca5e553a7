package dev.jangada.examples.web;

import dev.jangada.api.text.Utf8;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;

/**
 * The response to an HTTP request.
 *
 * @param url the requested URL
 * @param status the HTTP status, or 0 if there was no response
 * @param html the page as a single line; empty if the response is not HTML
 * @param links the URLs that the page links to, or the target of a redirect
 */
record WebPage(String url, int status, String html, List<String> links) {
    private static final Pattern LINE_BREAK_OR_TAB = Pattern.compile("[\\r\\n\\t]");

    /** Creates a page from HTML. Line breaks and tabs become spaces, and links are resolved to absolute URLs. */
    static WebPage of(String url, int status, String html) {
        return new WebPage(url, status, LINE_BREAK_OR_TAB.matcher(html).replaceAll(" "), links(url, Utf8.of(html)));
    }

    /** Returns the absolute URLs of the links in a page. */
    static List<String> links(String url, Utf8 html) {
        return targets(html).stream()
                .flatMap(target -> resolve(url, target).stream())
                .toList();
    }

    /**
     * Returns the {@code href} of each {@code a} and {@code area} element that has one, including duplicates. The page
     * is parsed as a browser parses it, so malformed HTML is never an error. Like a browser, this method strips the
     * whitespace around a target, removes tabs and line breaks within it, and percent-encodes invalid bytes.
     */
    static List<String> targets(Utf8 html) {
        return Jsoup.parse(html.toString()).select("a[href], area[href]").stream()
                .map(link -> LINE_BREAK_OR_TAB
                        .matcher(link.attr("href"))
                        .replaceAll("")
                        .trim())
                .filter(target -> !target.isEmpty())
                .map(WebPage::withInvalidBytesEscaped)
                .toList();
    }

    /** Returns whether a page's name is an HTTP or HTTPS URL. */
    static boolean isUrl(String name) {
        return name.startsWith("http://") || name.startsWith("https://");
    }

    /**
     * Resolves a link against the URL of its page and drops the fragment. Returns empty unless the result is HTTP or
     * HTTPS.
     */
    static Optional<String> resolve(String page, String link) {
        try {
            String escaped = withInvalidBytesEscaped(link.strip()).replace(" ", "%20");
            URI url = URI.create(page).resolve(escaped).normalize();
            String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
            if (url.getHost() == null || !(scheme.equals("http") || scheme.equals("https"))) {
                return Optional.empty();
            }
            String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
            String query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
            return Optional.of(scheme + "://" + host(url) + path + query);
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // Malformed links are common and are ignored.
        }
    }

    /** Percent-encodes the bytes that are not valid UTF-8. {@link Utf8#toString} has made each a lone surrogate. */
    private static String withInvalidBytesEscaped(String link) {
        StringBuilder escaped = new StringBuilder(link.length());
        link.codePoints().forEach(point -> {
            if (Character.getType(point) == Character.SURROGATE) {
                escaped.append(String.format(Locale.ROOT, "%%%02X", point & 0xff));
            } else {
                escaped.appendCodePoint(point);
            }
        });
        return escaped.toString();
    }

    /** Returns the lowercase host of a URL, including the port if it has one. */
    static String host(String url) {
        return host(URI.create(url));
    }

    private static String host(URI url) {
        return url.getHost().toLowerCase(Locale.ROOT) + (url.getPort() < 0 ? "" : ":" + url.getPort());
    }
}
