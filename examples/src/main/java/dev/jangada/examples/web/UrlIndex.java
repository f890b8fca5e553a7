package dev.jangada.examples.web;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;

/**
 * Counts the links to each URL in a set of HTML pages.
 *
 * <p>Input: one HTML page per file. Output: URL and count. Relative links are resolved if the page's name is a URL, as
 * in a data set saved by {@link Crawl}, and are ignored otherwise.
 */
public final class UrlIndex implements JobDefinition {
    @Override
    public void define(JobBuilder job) {
        job.readDocuments()
                .flatMap(page -> WebPage.links(WebPage.isUrl(page.name()) ? page.name() : "file:/", page.content()))
                .count()
                .writeText();
    }
}
