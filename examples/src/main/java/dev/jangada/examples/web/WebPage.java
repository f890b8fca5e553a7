package dev.jangada.examples.web;

import dev.jangada.api.text.Utf8;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The response to an HTTP request.
 *
 * @param url the requested URL
 * @param status the HTTP status, or 0 if there was no response
 * @param html the page as a single line; empty if the response is not HTML
 * @param links the URLs that the page links to, or the target of a redirect
 */
record WebPage(String url, int status, String html, List<String> links) {

    /** Creates a page from HTML. Line breaks and tabs become spaces, and links are resolved to absolute URLs. */
    static WebPage of(String url, int status, String html) {

        return new WebPage(url, status, html.replaceAll("[\\r\\n\\t]", " "), links(url, Utf8.of(html)));
    }

    /** Returns the absolute URLs of the links in a page. */
    static List<String> links(String url, Utf8 html) {
        List<String> links = new ArrayList<>();
        new HtmlLinks(html).forEach(link -> resolve(url, link.toString()).ifPresent(links::add));
        return List.copyOf(links);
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
            URI url = URI.create(page).resolve(escaped(link.strip())).normalize();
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

    /** Percent-encodes spaces and bytes that are not valid UTF-8, as browsers do. */
    private static String escaped(String link) {
        StringBuilder escaped = new StringBuilder(link.length());
        link.codePoints().forEach(point -> {
            if (point == ' ' || Character.getType(point) == Character.SURROGATE) {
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
