package dev.jangada.cli.file;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.type.JsonValue;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.common.plugin.QueryEngine;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada package-query}, with which a language package finds the files that a query names. */
@Command(
        name = "package-query",
        hidden = true,
        description = "Print a query without its paths, for a language package.")
public final class PackageQueryCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(
            paramLabel = "REQUEST",
            description = "a JSON object with the members language, text, tables and options")
    private String request = "";

    public PackageQueryCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Map<String, JsonValue> members = JsonValue.parse(request).members();
        Function<String, JsonValue> member = name -> Objects.requireNonNull(members.get(name));
        String language = member.apply("language").text();
        QueryEngine engine = ServiceLoader.load(QueryEngine.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(each -> each.name().equals(language))
                .findFirst()
                .orElseThrow(() -> CommandException.usage("the query needs the plugin '" + language + "': install it"));
        Map<String, String> options = new TreeMap<>();
        member.apply("options").members().forEach((name, value) -> options.put(name, value.text()));
        List<String> tables =
                member.apply("tables").elements().stream().map(JsonValue::text).toList();
        try {
            terminal.out().println(answer(engine.resolve(member.apply("text").text(), tables, options)));
        } catch (IOException | JobDefinitionException e) {
            throw LocalFiles.failure(e);
        }
        return ExitCode.SUCCEEDED;
    }

    private static String answer(QueryEngine.Resolved query) {
        return json(Map.of(
                "text", query.text(),
                "paths", query.paths(),
                "options", query.options(),
                "output",
                        query.output()
                                .map(output -> Map.<String, Object>of(
                                        "path", output.path(),
                                        "format", output.format(),
                                        "partitions", output.partitions(),
                                        "replaces", output.replaced().isPresent(),
                                        "replaced", output.replaced().orElse(List.of()),
                                        "overwrites", output.overwrites(),
                                        "spreadsheet", output.isForSpreadsheet(),
                                        "compression", output.compression(),
                                        "separator", output.separator()))
                                .orElse(Map.of())));
    }

    private static String json(Object value) {
        if (value instanceof Map<?, ?> members) {
            return members.entrySet().stream()
                    .map(member -> json(member.getKey()) + ":" + json(member.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        } else if (value instanceof List<?> elements) {
            return elements.stream().map(PackageQueryCommand::json).collect(Collectors.joining(",", "[", "]"));
        }
        return value instanceof Boolean
                ? value.toString()
                : JsonValue.ofString(value.toString()).toString();
    }
}
