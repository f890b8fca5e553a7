package dev.jangada.scripts;

import dev.jangada.scripts.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One operator of a {@link ScriptPlan}.
 *
 * @param id its index in the plan, by which later nodes refer to it
 * @param members its JSON members
 */
record PlanNode(int id, Map<String, JsonValue> members) {
    String op() {
        return get("op").string();
    }

    /** Returns the name of the package's method that created this node. */
    String method() {
        return find("method").map(JsonValue::string).orElseGet(this::op);
    }

    /** Returns the place of that call, such as {@code job.py:12}, or an empty string. */
    String line() {
        return find("line").map(JsonValue::string).orElse("");
    }

    Optional<JsonValue> find(String name) {
        return Optional.ofNullable(members.get(name))
                .filter(value -> value.json().byteAt(0) != 'n');
    }

    JsonValue get(String name) {
        return find(name)
                .orElseThrow(() -> new IllegalArgumentException("node " + id + " has no member '" + name + "'"));
    }

    boolean flag(String name) {
        return find(name).map(JsonValue::isTrue).orElse(false);
    }

    List<String> strings(String name) {
        return find(name).map(JsonValue::strings).orElse(List.of());
    }

    /** Returns the ids in an array, each of which must belong to an earlier node. */
    List<Integer> references(String name) {
        List<Long> ids = find(name).map(JsonValue::elements).orElse(List.of()).stream()
                .map(JsonValue::integer)
                .toList();
        if (ids.stream().anyMatch(other -> other < 0 || other >= id)) {
            throw new IllegalArgumentException(
                    "node " + id + " refers to " + ids + ", which are not all earlier nodes");
        }
        return ids.stream().map(Long::intValue).toList();
    }

    List<Integer> inputs() {
        return references("inputs");
    }

    @Override
    public String toString() {
        return line().isEmpty() ? method() : method() + " (" + line() + ")";
    }
}
