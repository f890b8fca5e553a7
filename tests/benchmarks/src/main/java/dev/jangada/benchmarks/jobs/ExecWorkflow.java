package dev.jangada.benchmarks.jobs;

import dev.jangada.api.Exec;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.text.Utf8;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Three {@link Exec} workflows on the data set {@code texts} that shuffle all their pairs. The arguments are
 * {@code workflow} and {@code memory}.
 */
public final class ExecWorkflow implements JobDefinition {
    /** The valid values of the argument {@code workflow}. */
    public static final List<String> ALL = List.of("words", "index", "rounds");

    @Override
    public void define(JobBuilder job) {
        var texts = Exec.on("texts", Utf8.class, Utf8.class);
        Exec<?, ?, ?, ?> workflow = switch (job.arguments().string("workflow")) {
            case "words" ->
                texts.map(
                                Utf8.class,
                                Long.class,
                                (key, text, out) -> text.words().forEach(word -> out.emit(word, 1)))
                        .reduce((word, ones) -> ones.size());
            case "index" ->
                texts.map(
                                Utf8.class,
                                Utf8.class,
                                (key, text, out) -> text.words().forEach(word -> out.emit(word, key)))
                        .reduce((word, keys) -> keys.stream()
                                .distinct()
                                .sorted()
                                .map(Utf8::toString)
                                .collect(Collectors.joining(",")));
            default ->
                texts.map(Utf8.class, Utf8.class, (key, text, out) -> out.emit(Utf8.of(key + "'"), text))
                        .reduce((key, all) -> all.get(0))
                        .rounds(5);
        };
        workflow.memory(job.arguments().flag("memory")).define(job);
    }
}
