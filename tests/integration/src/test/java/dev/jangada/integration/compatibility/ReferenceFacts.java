package dev.jangada.integration.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Derives facts from the generated reference pages. Other tests keep those pages equal to the code. */
final class ReferenceFacts {
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--?[a-zA-Z][\\w-]*");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    private ReferenceFacts() {}

    /** A table row that starts with code, and the heading above it. */
    private record Row(String heading, List<String> cells) {}

    private static List<Row> rows(String page) {
        List<Row> rows = new ArrayList<>();
        String heading = "";
        for (String line : page.lines().toList()) {
            if (line.startsWith("##")) {
                heading = line.replaceFirst("#+ ", "");
            } else if (line.startsWith("| `")) {
                rows.add(new Row(
                        heading,
                        Stream.of(line.substring(1).split("\\|", -1))
                                .map(cell -> cell.replace("`", "").strip())
                                .toList()));
            }
        }
        return rows;
    }

    static List<String> commands(String page) {
        List<String> facts = new ArrayList<>();
        Map<String, String> labels = new HashMap<>();
        for (Row row : rows(page)) {
            String label = row.cells().get(0);
            if (label.startsWith("-")) {
                addOption(row.heading(), label, facts);
                OPTION.matcher(label).results().forEach(name -> labels.put(row.heading() + " " + name.group(), label));
            }
        }
        String heading = "";
        for (String line : page.lines().toList()) {
            List<String> names = codeIn(line);
            if (line.startsWith("##")) {
                heading = line.replaceFirst("#+ ", "");
            } else if (heading.equals("Built-in jobs")) {
                names.forEach(name -> facts.add("jangada run: job " + name));
            } else if (line.startsWith("Shared with ")) {
                // The first name is that of the command whose table has the options.
                for (String option : names.subList(1, names.size())) {
                    addOption(
                            heading,
                            Objects.requireNonNull(labels.get("jangada " + names.get(0) + " " + option)),
                            facts);
                }
            }
        }
        Pattern.compile("(?m)^#+ (jangada .*)\n(?s:.*?)^```text\n\\1(.*)")
                .matcher(page)
                .results()
                .forEach(found -> addSynopsis(found.group(1), found.group(2), facts));
        return facts;
    }

    private static List<String> codeIn(String line) {
        return CODE.matcher(line).results().map(code -> code.group(1)).toList();
    }

    private static void addOption(String command, String label, List<String> facts) {
        String value = label.replace(", ", ",").contains(" ") ? " VALUE" : "";
        OPTION.matcher(label).results().forEach(name -> facts.add(command + ": option " + name.group() + value));
    }

    private static void addSynopsis(String command, String synopsis, List<String> facts) {
        facts.add(command + ": exists");
        OPTION.matcher(synopsis).results().forEach(option -> facts.add(command + Baseline.REQUIRES + option.group()));
        String[] words = synopsis.replaceAll(" --\\S+ \\S+| \\[OPTIONS]", "").split(" ", -1);
        for (int i = 1; i < words.length; i++) {
            facts.add(command + ": argument " + i);
            if (words[i].contains("...")) {
                facts.add(command + ": any number of arguments");
            }
            if (!words[i].startsWith("[")) {
                facts.add(command + Baseline.REQUIRES + "argument " + i);
            }
        }
    }

    static List<String> settings(String page) {
        return rows(page).stream()
                .map(row -> row.heading() + ": " + row.cells().get(0).replace("<br>", " and ")
                        + (row.cells().get(1).equals("true or false") ? " is a switch" : " has a value"))
                .toList();
    }

    static List<String> metrics(String page) {
        return rows(page).stream()
                .map(Row::cells)
                .filter(cells -> cells.get(0).startsWith("jangada_"))
                .map(cells -> cells.get(0) + ": " + cells.get(1) + " in " + cells.get(2) + " with the labels ["
                        + cells.get(3) + "]")
                .toList();
    }

    static List<String> http(JsonNode openApi) {
        List<String> facts = new ArrayList<>();
        openApi.path("paths")
                .properties()
                .forEach(path -> path.getValue()
                        .properties()
                        .forEach(method -> addRoute(method.getKey() + " " + path.getKey(), method.getValue(), facts)));
        openApi.at("/components/schemas")
                .properties()
                .forEach(schema -> addSchema(schema.getKey(), schema.getValue(), facts));
        return facts;
    }

    private static void addRoute(String route, JsonNode operation, List<String> facts) {
        facts.add(route + ": exists");
        for (JsonNode parameter : operation.path("parameters")) {
            String name = parameter.path("in").asText() + " parameter "
                    + parameter.path("name").asText();
            addSchema(route + " " + name, parameter.path("schema"), facts);
            if (parameter.path("required").asBoolean()) {
                facts.add(route + Baseline.REQUIRES + name);
            }
        }
        if (operation.at("/requestBody/required").asBoolean()) {
            facts.add(route + Baseline.REQUIRES + "a body");
        }
        addContent(route + " body", operation.path("requestBody"), facts);
        operation
                .path("responses")
                .properties()
                .forEach(response -> addContent(route + " response " + response.getKey(), response.getValue(), facts));
    }

    private static void addContent(String subject, JsonNode message, List<String> facts) {
        message.path("content")
                .properties()
                .forEach(type ->
                        addSchema(subject + " " + type.getKey(), type.getValue().path("schema"), facts));
    }

    private static void addSchema(String subject, JsonNode schema, List<String> facts) {
        facts.add(subject + ": " + schema.path("type").asText()
                + schema.path("$ref").asText().replaceFirst(".*/", ""));
        schema.path("enum").forEach(value -> facts.add(subject + ": may be " + value.asText()));
        schema.path("required").forEach(name -> facts.add(subject + ": always has " + name.asText()));
        schema.path("properties")
                .properties()
                .forEach(field -> addSchema(subject + "." + field.getKey(), field.getValue(), facts));
        for (String elements : List.of("items", "additionalProperties")) {
            if (schema.path(elements).isObject()) {
                addSchema(subject + "[]", schema.path(elements), facts);
            }
        }
    }
}
