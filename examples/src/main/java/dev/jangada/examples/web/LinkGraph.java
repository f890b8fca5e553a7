package dev.jangada.examples.web;

import dev.jangada.api.*;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.Values;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Reverses the link graph of a set of HTML pages, as in the MapReduce paper.
 *
 * <p>Input: one HTML page per file. Output: each link target, a tab, and the sorted, comma-separated names of the pages
 * that link to it. A link is an {@code a} or {@code area} element with an {@code href}. Relative links are resolved
 * only if the page's name is a URL, as in a data set saved by {@link Crawl}.
 *
 * <p>The sources of one target must fit in memory.
 */
public final class LinkGraph implements JobDefinition {

    @Override
    public void define(JobBuilder job) {
        job.read(WholeFiles.documents())
                .flatMapToPairs(Type.TEXT, Type.TEXT, (page, out) -> {
                    Utf8 source = Utf8.of(page.name());
                    List<String> targets = WebPage.isUrl(page.name())
                            ? WebPage.links(page.name(), page.content())
                            : WebPage.targets(page.content());
                    targets.forEach(target -> out.emit(Utf8.of(target), source));
                })
                .reduceGroups(Type.TEXT, Type.TEXT, LinkGraph::list)
                .writeText();
    }

    private static void list(Utf8 target, Values<Utf8> sources, Emitter<Utf8, Utf8> out) {
        SortedSet<Utf8> distinct = new TreeSet<>();
        for (Utf8 source : sources) {
            if (!distinct.contains(source)) {
                // The value is a view of a buffer that is reused, so the set needs a copy.
                distinct.add(source.copy());
            }
        }
        ByteSink list = new ByteSink(64);
        for (Utf8 source : distinct) {
            if (list.length() > 0) {
                list.write((byte) ',');
            }
            list.write(source.bytes(), source.offset(), source.length());
        }
        out.emit(target, Utf8.wrap(list.bytes(), 0, list.length()));
    }
}
