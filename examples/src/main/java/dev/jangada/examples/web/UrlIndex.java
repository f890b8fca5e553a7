package dev.jangada.examples.web;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;

/**
 * Extracts the URLs that pages link to, each once: URL, and how many links lead there. Where the name of a page is its URL, as in what
 * {@link Crawl} saves, relative links are resolved; elsewhere they are left out.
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
