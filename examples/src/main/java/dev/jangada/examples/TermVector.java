package dev.jangada.examples;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the words that are most frequent on the pages of each host: lines of host, word and count, for each host the most frequent first,
 * then by word. Reads lines of URL and text. Words are those of {@link WordCount}; hosts are written in small letters, since these are
 * the same.
 *
 * <p>Argument: {@code top}, how many words of each host; 20 if it is not given.
 */
public final class TermVector implements JobDefinition {

    private static final int TOP = 20;
    private static final int MOST = 100_000;
    /** After the protocol, and a user if there is one; before a port and the rest. */
    private static final Pattern HOST =
            Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*://(?:[^/?#@]*@)?(\\[[^]/?#]+]|[^]\\[:/?#@]+)(?:[:/?#].*)?");

    record Page(String url, Utf8 text) {}

    record Term(String host, Utf8 word) {}

    record Hits(String host, Utf8 word, long count) {}

    @Override
    public void define(JobBuilder job) {
        int top = job.arguments().intValue("top", TOP, 1, MOST);
        job.readTsv(Page.class)
                .flatMap(Type.record(Term.class), (page, out) -> {
                    String host = host(page.url());
                    for (Utf8 word : page.text().words()) {
                        out.emit(new Term(host, word));
                    }
                })
                .count()
                .map((term, count) -> new Hits(term.host(), term.word(), count))
                .keyBy(Hits::host)
                .top(top, Hits::count)
                .writeValues();
    }

    static String host(String url) {
        Matcher parts = HOST.matcher(url);
        if (!parts.matches()) {
            throw new JobDefinitionException(
                    "a URL with a host begins as https://example.org, and not as " + PrintableText.quoted(url));
        }
        return parts.group(1).toLowerCase(Locale.ROOT);
    }
}
