package dev.jangada.examples;

import dev.jangada.api.*;
import java.util.regex.Pattern;

/**
 * Lists the files or objects whose content matches a regular expression, like {@code grep -l}.
 *
 * <p>Argument: {@code pattern}, a Java regular expression. Output: the sorted file names or object keys.
 */
public final class Match implements JobDefinition {
    @Override
    public void define(JobBuilder job) {
        Pattern pattern = Grep.compile(job.arguments().required("pattern", "REGEX"));
        job.read(WholeFiles.documents())
                .filter(object -> object.content().find(pattern))
                .map(Document::name)
                .countByValue() // Unlike distinct, it sorts.
                .keys()
                .writeText();
    }
}
