package dev.jangada.sql.logical;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.SqlType;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds out how the expressions of a plan use structs. A use counts as whole unless it is known not to be. Owned by the thread of its database. */
final class FieldUseFinder {
    /** These functions return an element of a list or of a map. */
    private static final String ELEMENT = "unnest|(list|array)_extract|map_extract_value";

    /** These do not look into their argument. */
    private static final String SIZE = "count|len|length|array_length|cardinality";

    /** These pass each element of a list to a lambda. */
    private static final String FOR_EACH = "(list|array)_(apply|transform|filter)";

    private final Columns columns;
    private final Set<List<String>> whole = new HashSet<>();
    private final Set<String> extracted = new HashSet<>();

    FieldUseFinder(Columns columns) {
        this.columns = columns;
    }

    /** Combines the noted uses with the syntax tree of the user's query. */
    FieldUse finish(JsonNode written) {
        return new FieldUse(whole, extracted, written);
    }

    /** Notes that some columns are used whole. */
    void use(Collection<Column> used) {
        used.forEach(column -> whole.addAll(SqlType.of(column).structs()));
    }

    /** Notes that the values of a resolved clause are used whole, and returns the clause. */
    JsonNode use(JsonNode clause) throws IOException {
        use(clause, Map.of());
        return clause;
    }

    /** Notes a resolved select list, whose values are only passed on, and returns it. */
    JsonNode select(JsonNode items) throws IOException {
        for (JsonNode item : items) {
            visit(item, Map.of());
        }
        return items;
    }

    private void use(JsonNode node, Map<String, SqlType> parameters) throws IOException {
        visit(node, parameters).ifPresent(type -> whole.addAll(type.structs()));
    }

    /** Notes the uses inside an expression. If it passes on a column or a part of one, returns the type of that. */
    private Optional<SqlType> visit(JsonNode node, Map<String, SqlType> parameters) throws IOException {
        if (Syntax.is(node, "COLUMN_REF")) {
            JsonNode names = node.path("column_names");
            Optional<SqlType> type = Optional.ofNullable(
                            parameters.get(names.path(0).asText()))
                    .or(() -> columns.readBy(node).stream().map(SqlType::of).findFirst());
            for (int i = 1; i < names.size(); i++) {
                type = extract(type, names.get(i).asText());
            }
            return type;
        } else if (Syntax.is(node, "OPERATOR_CAST")) {
            // The export casts the results of most functions to the types that they already have.
            Optional<SqlType> type = visit(node.path("child"), parameters);
            List<List<String>> structs = type.map(SqlType::structs).orElse(List.of());
            if (structs.isEmpty() || structs.equals(target(node).structs())) {
                return type;
            }
            whole.addAll(structs);
        } else if (Syntax.is(node, "OPERATOR_IS_NULL") || Syntax.is(node, "OPERATOR_IS_NOT_NULL")) {
            visit(node.at("/children/0"), parameters);
        } else if (Syntax.is(node, "FUNCTION")
                && !node.path("distinct").asBoolean()
                && Syntax.function(node).matches(String.join("|", "struct_extract", ELEMENT, SIZE, FOR_EACH))) {
            return call(node, parameters);
        } else {
            for (JsonNode child : node) {
                use(child, parameters);
            }
        }
        return Optional.empty();
    }

    private Optional<SqlType> call(JsonNode call, Map<String, SqlType> parameters) throws IOException {
        String function = Syntax.function(call);
        Optional<SqlType> first = visit(call.at("/arguments/0/expression"), parameters);
        Optional<SqlType> element = first.flatMap(SqlType::element);
        JsonNode second = call.at("/arguments/1/expression");
        if (function.equals("struct_extract")) {
            return extract(first, second.findPath("text").asText());
        } else if (function.matches(FOR_EACH)) {
            Map<String, SqlType> inner = new HashMap<>(parameters);
            element.ifPresent(type -> inner.put(
                    second.path("lhs").findPath("column_names").path(0).asText(), type));
            use(second.path("expr"), inner);
            return first.filter(list -> function.endsWith("filter"));
        }
        use(second, parameters);
        use(call.path("filter"), parameters);
        return element.filter(type -> function.matches(ELEMENT));
    }

    private Optional<SqlType> extract(Optional<SqlType> struct, String name) {
        extracted.add(name);
        Optional<SqlType> field = struct.flatMap(type -> type.field(name));
        if (field.isEmpty()) {
            struct.ifPresent(type -> whole.addAll(type.structs()));
        }
        return field;
    }

    private SqlType target(JsonNode cast) throws IOException {
        return SqlType.of(columns.describe("SELECT CAST(NULL AS "
                        + columns.print(cast.path("type_expr")).sql() + ")")
                .get(0));
    }
}
