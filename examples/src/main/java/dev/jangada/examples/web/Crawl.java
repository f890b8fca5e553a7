package dev.jangada.examples.web;

import static dev.jangada.api.type.Type.STRING;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.Arguments;
import dev.jangada.api.Broadcast;
import dev.jangada.api.Counter;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.WriteOnceStore;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.type.Type;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Fetches web pages and those that they link to, on the hosts that it began with. Reads lines with a URL each. Writes the output {@code
 * urls}, lines of URL and status, which is 0 where nobody answered, and {@code pages}, lines of URL and HTML, whose line breaks and tabs
 * become blanks. {@link WebHost} asks for each page once, and only for what robots.txt allows.
 *
 * <p>Arguments: {@code depth}, how many links a page is away at most, 3 if it is not given; {@code pages}, how many URLs there are at
 * most, 1000; {@code delay}, the pause between two requests to a host in seconds, 0.2; {@code save}, a named data set that gets the pages as files
 * named by their URLs, instead of both outputs.
 */
public final class Crawl implements JobDefinition {

    private static final int DEPTH = 3;
    private static final int PAGES = 1000;
    private static final int MOST = 100_000;
    private static final double DELAY = 0.2;
    private static final int MILLIS = 1000;

    /** What is known of a URL. Each of these is less than any status, and the greatest that is known of a URL counts. */
    private static final int NEW = -2;

    private static final int FORBIDDEN = -1;

    record Known(String url, int status) {
        boolean isNew() {
            return status == NEW;
        }
    }

    record Html(String url, String html) {}

    @Override
    public void define(JobBuilder job) {
        Arguments arguments = job.arguments();
        int depth = arguments.intValue("depth", DEPTH, 0, MOST);
        int most = arguments.intValue("pages", PAGES, 1, MOST);
        Duration delay = Duration.ofMillis((long) (arguments.doubleValue("delay", DELAY, 0) * MILLIS));
        Broadcast<WriteOnceStore> notes = job.writeOnceStore();
        String dataSet = arguments.string("save", "");
        Counter asked = job.counter("pages");
        DataSet<Known> begin = job.readText()
                .map(line -> line.toString().strip())
                .filter(line -> !line.isEmpty())
                .map(Crawl::begin);
        Broadcast<List<String>> hosts =
                begin.map(known -> WebPage.host(known.url())).distinct().toList();
        DataSet<Known> crawled = begin.distinct()
                .top(most, Known::status)
                .iterate(depth + 1, (known, round) -> {
                    round.until(asked, n -> n == 0);
                    DataSet<WebPage> pages = known.filter(Known::isNew)
                            .keyBy(url -> WebPage.host(url.url()))
                            .sortedBy(Known::url)
                            .reduce(STRING, Type.record(WebPage.class), (host, urls, out) -> {
                                WebHost site = new WebHost(delay, notes.get());
                                for (Known url : urls) {
                                    Optional<WebPage> page = site.page(url.url());
                                    asked.add(page.isPresent() ? 1 : 0);
                                    out.emit(host, page.orElse(new WebPage(url.url(), FORBIDDEN, "", List.of())));
                                }
                            })
                            .values();
                    if (dataSet.isEmpty()) {
                        html(pages).writeText("pages");
                    }
                    return known.union(pages.map(page -> new Known(page.url(), page.status())))
                            .union(pages.flatMap(WebPage::links)
                                    .filter(url -> hosts.get().contains(WebPage.host(url)))
                                    .map(url -> new Known(url, NEW)))
                            .keyBy(Known::url)
                            .reduce((one, other) -> one.status() > other.status() ? one : other)
                            .values()
                            .top(most, Known::status);
                })
                .filter(known -> known.status() > FORBIDDEN);
        if (dataSet.isEmpty()) {
            crawled.sortedBy(Known::url).writeText("urls");
        } else {
            save(crawled, notes, dataSet);
        }
    }

    private static DataSet<Html> html(DataSet<WebPage> pages) {
        return pages.filter(page -> !page.html().isEmpty()).map(page -> new Html(page.url(), page.html()));
    }

    /** Takes the pages of all rounds from the notes. */
    private static void save(DataSet<Known> crawled, Broadcast<WriteOnceStore> notes, String dataSet) {
        html(crawled.flatMap(known ->
                        WebHost.noted(known.url(), notes.get()).stream().toList()))
                .keyBy(Html::url)
                .mapValues(page -> page.html().getBytes(UTF_8))
                .save(dataSet);
    }

    private static Known begin(String line) {
        String url = WebPage.resolve("http://localhost/", line)
                .filter(found -> line.contains("://"))
                .orElseThrow(() -> new JobDefinitionException(
                        "a URL to begin with is as https://example.org/, and not as " + PrintableText.quoted(line)));
        return new Known(url, NEW);
    }
}
