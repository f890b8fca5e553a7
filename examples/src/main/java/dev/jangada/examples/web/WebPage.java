package dev.jangada.examples.web;

import dev.jangada.api.text.Utf8;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Holds what a host has answered.
 *
 * @param url what was asked for
 * @param status the status of HTTP; 0 if there was no answer
 * @param html the page in one line; empty if it is none
 * @param links the URLs that it names, or the one that it redirects to
 */
record WebPage(String url, int status, String html, List<String> links) {

    /** A page, with its line breaks and tabs as blanks, and its links as whole URLs. */
    static WebPage of(String url, int status, String html) {

        return new WebPage(url, status, html.replaceAll("[\\r\\n\\t]", " "), links(url, Utf8.of(html)));
    }

    /** The whole URLs that the links of a page lead to. */
    static List<String> links(String url, Utf8 html) {
        List<String> links = new ArrayList<>();
        new HtmlLinks(html).forEach(link -> resolve(url, link.toString()).ifPresent(links::add));
        return List.copyOf(links);
    }

    /** Whether the name of a page says where on the web it is. */
    static boolean isUrl(String name) {
        return name.startsWith("http://") || name.startsWith("https://");
    }

    /** The URL that a link in a page leads to, without what stands after {@code #}; empty if that is not on the web. */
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
            return Optional.empty(); // It is no URL, as many links are.
        }
    }

    /** Blanks, and the bytes that {@code Utf8.toString()} has found not to be UTF-8, as browsers send them. */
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

    /** The host of a URL, with its port if that is named. */
    static String host(String url) {
        return host(URI.create(url));
    }

    private static String host(URI url) {
        return url.getHost().toLowerCase(Locale.ROOT) + (url.getPort() < 0 ? "" : ":" + url.getPort());
    }
}
