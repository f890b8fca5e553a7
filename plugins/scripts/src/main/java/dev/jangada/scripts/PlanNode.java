package dev.jangada.scripts;

import dev.jangada.api.Resources;
import dev.jangada.api.type.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One operator of a {@link ScriptPlan}.
 *
 * @param id its index in the plan, by which later nodes refer to it
 * @param members its JSON members
 */
record PlanNode(int id, Map<String, JsonValue> members) {
    private static final Set<String> NOT_CODE =
            Set.of("inputs", "side_inputs", "method", "line", "title", "functions", "resources", "names", "declared");

    String op() {
        return get("op").text();
    }

    /** Returns the name of the package's method that created this node. */
    String method() {
        return find("method").map(JsonValue::text).orElseGet(this::op);
    }

    /** Returns the place of that call, such as {@code job.py:12}, or an empty string. */
    String line() {
        return find("line").map(JsonValue::text).orElse("");
    }

    /** Returns the name that the user has given to the node's result. */
    Optional<String> title() {
        return find("title").map(JsonValue::text);
    }

    Optional<JsonValue> find(String name) {
        return Optional.ofNullable(members.get(name)).filter(value -> value.kind() != JsonValue.Kind.NULL);
    }

    JsonValue get(String name) {
        return find(name)
                .orElseThrow(() -> new IllegalArgumentException("node " + id + " has no member '" + name + "'"));
    }

    boolean flag(String name) {
        return find(name).map(value -> Boolean.valueOf(value.text())).orElse(false);
    }

    List<String> strings(String name) {
        return find(name).map(JsonValue::elements).orElse(List.of()).stream()
                .map(JsonValue::text)
                .toList();
    }

    /** Returns the value of an integer that fits into a {@code long}. */
    static long integer(JsonValue value) {
        return Long.parseLong(value.text());
    }

    /** Returns the ids in an array, each of which must belong to an earlier node. */
    List<Integer> references(String name) {
        List<Long> ids = strings(name).stream().map(Long::valueOf).toList();
        if (ids.stream().anyMatch(other -> other < 0 || other >= id)) {
            throw new IllegalArgumentException(
                    "node " + id + " refers to " + ids + ", which are not all earlier nodes");
        }
        return ids.stream().map(Long::intValue).toList();
    }

    List<Integer> inputs() {
        return references("inputs");
    }

    /**
     * Describes what the node computes, for the check of a resume. It leaves out its position and the needs of its
     * tasks.
     */
    String code() {
        return members.entrySet().stream()
                .filter(member -> !NOT_CODE.contains(member.getKey()))
                .map(member -> member.getKey() + "=" + member.getValue())
                .collect(Collectors.joining(" "));
    }

    /** Returns the hashes of the modules that the node's code covers, by subjects that name them. */
    SortedMap<String, String> modules() {
        SortedMap<String, String> modules = new TreeMap<>();
        if (find("modules").isPresent()) {
            texts("modules").forEach((name, hash) -> modules.put("the module " + name, hash));
        }
        return modules;
    }

    /** Returns what each task of a call needs, if it needs anything. */
    Optional<Resources> resources() {
        return find("resources").map(needs -> {
            Resources all = Resources.NONE;
            for (Map.Entry<String, JsonValue> need : needs.members().entrySet()) {
                long amount = integer(need.getValue());
                all = switch (need.getKey()) {
                    case "memory" -> all.memory(amount);
                    case "max_tasks" -> all.maxTasks(Math.toIntExact(amount));
                    default -> all.with(need.getKey(), Math.toIntExact(amount));
                };
            }
            return all;
        });
    }

    @Override
    public String toString() {
        return line().isEmpty() ? method() : method() + " (" + line() + ")";
    }

    /** Returns the members of an object of strings. */
    SortedMap<String, String> texts(String name) {
        SortedMap<String, String> texts = new TreeMap<>();
        get(name).members().forEach((key, value) -> texts.put(key, value.text()));
        return texts;
    }
}
