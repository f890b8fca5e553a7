package dev.jangada.examples;

import dev.jangada.api.Document;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import java.util.regex.Pattern;

/** Finds the objects or files in which a Java regular expression, the argument {@code pattern}, is found: their keys or names, sorted. */
public final class Match implements JobDefinition {
    @Override
    public void define(JobBuilder job) {
        Pattern pattern = Grep.compile(job.arguments().required("pattern", "REGEX"));
        job.readDocuments()
                .filter(object -> object.content().find(pattern))
                .map(Document::name)
                .distinct()
                .writeText();
    }
}
