package dev.jangada.scripts;

import dev.jangada.api.Arguments;
import dev.jangada.api.Command;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.Secret;
import dev.jangada.api.type.JsonValue;
import dev.jangada.planner.graph.UnitScope;
import dev.jangada.scripts.streaming.CommandLines;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The JSON plan that a language package has written. It travels in the arguments of a {@link ScriptJob}. Methods throw
 * {@link IllegalArgumentException} if the plan is malformed. Immutable.
 */
public final class ScriptPlan {
    /** The version of the plan and of the exchange with a package's process. */
    static final int PROTOCOL = 2;

    private static final String PIECE = "script.plan.";

    /** The prefix of the arguments that hold the schemas of data sets. */
    public static final String SCHEMAS = "script.schemas.";

    /** The prefix of the arguments that only show the user's own, as NAME=VALUE. The plan was built from those. */
    public static final String SHOWN = "script.arg.";

    private static final String VARIABLE = "script.env.";
    private static final String SECRET = "script.secret.";

    /** The masters limit the length of one argument. */
    private static final int PIECE_CODE_POINTS = 32_000;

    private final String text;
    private final Map<String, JsonValue> members;
    private final List<PlanNode> nodes = new ArrayList<>();

    private ScriptPlan(String text) {
        this.text = text;
        this.members = JsonValue.parse(text).members();
        if (PlanNode.integer(member("protocol")) != PROTOCOL) {
            throw new IllegalArgumentException("the package speaks protocol " + PlanNode.integer(member("protocol"))
                    + ", and this Jangada speaks " + PROTOCOL + ": use the package from the same release");
        }
        for (JsonValue node : member("nodes").elements()) {
            nodes.add(new PlanNode(nodes.size(), node.members()));
        }
    }

    /** Parses and validates the content of a plan file. */
    public static ScriptPlan parse(byte[] content) {
        try {
            return new ScriptPlan(new String(content, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new IllegalArgumentException("the plan is invalid: " + e.getMessage(), e);
        }
    }

    static ScriptPlan of(Arguments arguments) {
        StringBuilder text = new StringBuilder(arguments.required(PIECE + 0, "JSON"));
        for (int i = 1; arguments.asMap().containsKey(PIECE + i); i++) {
            text.append(arguments.string(PIECE + i));
        }
        for (int i = 0; arguments.asMap().containsKey(SHOWN + i); i++) {
            var unused = arguments.string(SHOWN + i); // An argument that is never read counts as unknown.
        }
        return new ScriptPlan(text.toString());
    }

    /**
     * Returns the arguments of the job.
     *
     * @param schemas the key schema and the value schema of each of the {@link #dataSets} that exists
     * @param variables the values of {@code --env}
     * @param secrets the values of {@code --secret}
     */
    public Map<String, String> toArguments(
            Map<String, List<String>> schemas, List<String> variables, List<String> secrets) {
        Map<String, String> arguments = new TreeMap<>();
        for (int start = 0; start < text.length(); ) {
            int count = Math.min(PIECE_CODE_POINTS, text.codePointCount(start, text.length()));
            int end = text.offsetByCodePoints(start, count);
            arguments.put(PIECE + arguments.size(), text.substring(start, end));
            start = end;
        }
        schemas.forEach((name, both) -> arguments.put(SCHEMAS + name, String.join("\n", both)));
        for (int i = 0; i < variables.size(); i++) {
            arguments.put(VARIABLE + i, variables.get(i));
        }
        for (int i = 0; i < secrets.size(); i++) {
            arguments.put(SECRET + i, secrets.get(i));
        }
        return arguments;
    }

    /** Returns whether an argument holds a part of the plan, what it was built from, or the schemas of a data set. */
    static boolean isOfPlan(String argument) {
        return argument.startsWith(PIECE) || argument.startsWith(SCHEMAS) || argument.startsWith(SHOWN);
    }

    /** Returns the key schema and the value schema that a data set had at submission, or empty if it did not exist. */
    static Optional<List<String>> schemas(Arguments arguments, String dataSet) {
        return Optional.of(SCHEMAS + dataSet)
                .filter(arguments::contains)
                .map(name -> arguments.string(name).lines().toList());
    }

    /** Returns the command that runs the package's functions. */
    Command command(JobBuilder job) {
        Arguments arguments = job.arguments();
        Command command = Command.of(
                member("command").elements().stream().map(JsonValue::text).toArray(String[]::new));
        for (int i = 0; arguments.asMap().containsKey(VARIABLE + i); i++) {
            command = CommandLines.withVariable(command, arguments.string(VARIABLE + i));
        }
        for (int i = 0; arguments.asMap().containsKey(SECRET + i); i++) {
            command = CommandLines.withSecret(command, arguments.string(SECRET + i), job);
        }
        return command;
    }

    /** Declares the secrets that the package's functions use. */
    List<Secret> secrets(JobBuilder job) {
        return members.containsKey("secrets")
                ? member("secrets").elements().stream()
                        .map(name -> job.secret(name.text()))
                        .toList()
                : List.of();
    }

    public String name() {
        return member("name").text();
    }

    /** Returns the names of the data sets that the job loads or appends to. */
    public List<String> dataSets() {
        return nodes.stream()
                .filter(node -> node.op().equals("load") || (node.op().equals("save") && node.flag("append")))
                .map(node -> node.get("name").text())
                .distinct()
                .toList();
    }

    List<PlanNode> nodes() {
        return nodes;
    }

    /** Returns the JSON that a process receives before the records of a node, in the calling thread's task. */
    String header(PlanNode node, List<Secret> secrets) {
        String values = secrets.stream()
                .map(secret -> JsonValue.ofString(secret.name()) + ":" + JsonValue.ofString(secret.get()))
                .collect(Collectors.joining(",", "{", "}"));
        String cache = UnitScope.current()
                .map(unit -> unit.hasVersion() ? "versioned" : "tracked")
                .orElse("");
        return "{\"secrets\":" + values + ",\"context\":" + member("context") + ",\"functions\":"
                + node.get("functions") + ",\"code\":" + node.get("code") + ",\"store\":"
                + node.flag("store") + ",\"may_stop\":" + node.flag("may_stop") + ",\"cache\":\"" + cache + "\"}";
    }

    boolean flag(String name) {
        return members.containsKey(name) && Boolean.parseBoolean(member(name).toString());
    }

    private JsonValue member(String name) {
        JsonValue value = members.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the plan has no member '" + name + "'");
        }
        return value;
    }
}
