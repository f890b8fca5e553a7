package dev.jangada.sql.logical;

import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.SqlType;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/**
 * Finds out how the expressions of a plan use structs. A use counts as whole unless it is known not to be. Owned by the
 * thread of its database.
 */
final class FieldUseFinder {
    /** The functions that do not use their first argument whole. */
    private static final List<Set<String>> KNOWN = List.of(
            Set.of("struct_extract"), Functions.ELEMENT, Functions.SIZE, Functions.TRANSFORMING, Functions.FILTERING);

    private final Columns columns;
    private final Set<List<String>> whole = new HashSet<>();
    private final Set<String> extracted = new HashSet<>();

    /** The expressions that remain to be visited. A tree can have thousands of levels, too many for recursion. */
    private final Queue<WholeUse> pending = new ArrayDeque<>();

    /** An expression whose value is used whole, with the types of the lambda parameters that it can see. */
    private record WholeUse(SyntaxNode node, Map<String, SqlType> parameters) {}

    FieldUseFinder(Columns columns) {
        this.columns = columns;
    }

    /** Combines the noted uses with the syntax tree of the user's query. */
    FieldUse finish(SyntaxNode written) {
        return new FieldUse(whole, extracted, written);
    }

    /** Notes that some columns are used whole. */
    void use(Collection<Column> used) {
        used.forEach(column -> whole.addAll(column.type().structs()));
    }

    /** Notes that the values of a resolved clause are used whole, and returns the clause. */
    SyntaxNode use(SyntaxNode clause) throws IOException {
        use(clause, Map.of());
        visitPending();
        return clause;
    }

    /** Notes a resolved select list, whose values are only passed on, and returns it. */
    SyntaxNode select(SyntaxNode items) throws IOException {
        for (SyntaxNode item : items) {
            visit(item, Map.of());
        }
        visitPending();
        return items;
    }

    private void use(SyntaxNode node, Map<String, SqlType> parameters) {
        pending.add(new WholeUse(node, parameters));
    }

    private void visitPending() throws IOException {
        try {
            while (!pending.isEmpty()) {
                WholeUse use = pending.remove();
                visit(use.node(), use.parameters()).ifPresent(type -> whole.addAll(type.structs()));
            }
        } finally {
            pending.clear(); // After a failure, the translator goes on with the same finder.
        }
    }

    /** Notes the uses inside an expression. If it passes on a column or a part of one, returns the type of that. */
    private Optional<SqlType> visit(SyntaxNode node, Map<String, SqlType> parameters) throws IOException {
        if (node.is(NodeType.COLUMN_REF)) {
            List<String> names = node.names();
            Optional<SqlType> type = Optional.ofNullable(parameters.get(names.get(0)))
                    .or(() -> columns.readBy(node).stream().map(Column::type).findFirst());
            for (int i = 1; i < names.size(); i++) {
                type = extract(type, names.get(i));
            }
            return type;
        } else if (node.is(NodeType.OPERATOR_CAST)) {
            // The export casts the results of most functions to the types that they already have.
            Optional<SqlType> type = visit(node.get(Part.CHILD), parameters);
            List<List<String>> structs = type.map(SqlType::structs).orElse(List.of());
            if (structs.isEmpty() || structs.equals(target(node).structs())) {
                return type;
            }
            whole.addAll(structs);
        } else if (node.is(NodeType.OPERATOR_IS_NULL) || node.is(NodeType.OPERATOR_IS_NOT_NULL)) {
            visit(node.get(Part.CHILDREN).get(0), parameters);
        } else if (node.is(NodeType.FUNCTION)
                && !node.isDistinct()
                && KNOWN.stream().anyMatch(node::calls)) {
            return call(node, parameters);
        } else {
            for (SyntaxNode child : node) {
                use(child, parameters);
            }
        }
        return Optional.empty();
    }

    private Optional<SqlType> call(SyntaxNode call, Map<String, SqlType> parameters) throws IOException {

        Optional<SqlType> first = visit(call.argument(0), parameters);
        Optional<SqlType> element = first.flatMap(SqlType::element);
        SyntaxNode second = call.argument(1);
        if (call.function().equals("struct_extract")) {
            return extract(first, second.firstConstant());
        } else if (call.calls(Functions.TRANSFORMING) || call.calls(Functions.FILTERING)) {
            Map<String, SqlType> inner = new HashMap<>(parameters);
            element.ifPresent(type -> inner.put(second.firstLambdaParameter(), type));
            use(second.get(Part.EXPR), inner);
            return first.filter(list -> call.calls(Functions.FILTERING));
        }
        use(second, parameters);
        use(call.get(Part.FILTER), parameters);
        return element.filter(type -> call.calls(Functions.ELEMENT));
    }

    private Optional<SqlType> extract(Optional<SqlType> struct, String name) {
        extracted.add(name);
        Optional<SqlType> field = struct.flatMap(type -> type.field(name));
        if (field.isEmpty()) {
            struct.ifPresent(type -> whole.addAll(type.structs()));
        }
        return field;
    }

    private SqlType target(SyntaxNode cast) throws IOException {
        String type = columns.print(cast.get(Part.TYPE_EXPR)).sql();
        return columns.describe("SELECT CAST(NULL AS " + type + ")").get(0).type();
    }
}
