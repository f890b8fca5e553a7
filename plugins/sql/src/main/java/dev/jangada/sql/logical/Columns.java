package dev.jangada.sql.logical;

import static dev.jangada.sql.duck.SqlText.list;

import dev.jangada.api.format.FormatException;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.SqlType;
import dev.jangada.sql.duck.TypeKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Creates the columns of a query, and lets DuckDB derive their types. Owned by the thread of its database. */
final class Columns {
    private final Duck duck;
    private final Syntax syntax;
    private final Map<String, Column> byName = new HashMap<>();

    Columns(Duck duck, Syntax syntax) {
        this.duck = duck;
        this.syntax = syntax;
        byName.put(Plan.ROW_NUMBER.name(), Plan.ROW_NUMBER);
    }

    Column create(SqlType type, String collation) {
        Column column = new Column("__c" + byName.size(), type, collation);
        byName.put(column.name(), column);
        return column;
    }

    List<Column> like(List<Column> others) {
        return others.stream()
                .map(other -> create(other.type(), other.collation()))
                .toList();
    }

    /** Prints a tree whose references have been resolved. */
    Expression print(SyntaxNode tree) throws IOException {
        List<Column> read = readBy(tree);
        return tree.isPlainColumn() && read.size() == 1
                ? Expression.of(read.get(0))
                : new Expression(syntax.expression(tree.withoutAlias()), read);
    }

    List<Column> readBy(SyntaxNode tree) {
        return tree.firstNames().stream()
                .map(name -> byName.get(name))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** Turns each tree into a reference to a column, and returns the new columns with their expressions. */
    Map<Column, Expression> define(List<SyntaxNode> trees) throws IOException {
        List<SyntaxNode> computed = new ArrayList<>();
        List<Expression> values = new ArrayList<>();
        for (SyntaxNode tree : trees) {
            Expression value = print(tree);
            if (value.asColumn().isEmpty()) {
                computed.add(tree);
                values.add(value);
            }
        }
        List<Column> read = values.stream()
                .flatMap(value -> value.columns().stream())
                .distinct()
                .toList();
        List<Column> types = values.isEmpty()
                ? List.of()
                : describe("SELECT " + list(values, Expression::sql) + " FROM (" + Column.noRows(read) + ")");
        NotDistributable.unless(types.size() == values.size(), "an expression with several columns");
        Map<Column, Expression> defined = new LinkedHashMap<>();
        for (int i = 0; i < values.size(); i++) {
            Column column = create(types.get(i).type(), collation(computed.get(i), types.get(i)));
            defined.put(column, values.get(i));
            computed.get(i).replaceWith(column);
        }
        return defined;
    }

    /**
     * DuckDB does not report the collation of a result. It is known only if the plan states it, if an aggregate picks a
     * value, or if nothing below has one.
     */
    private String collation(SyntaxNode tree, Column result) throws NotDistributable {
        if (tree.is(NodeType.COLLATE)) {
            return tree.collation();
        } else if (tree.calls(Functions.PICKING)
                && result.type().is(TypeKind.VARCHAR)
                && tree.argument(0).isPlainColumn()) {
            return readBy(tree.argument(0)).get(0).collation();
        }
        NotDistributable.unless(
                !result.type().contains(TypeKind.VARCHAR::equals) || !hasCollation(tree, readBy(tree)),
                "this use of a collation");
        return "";
    }

    static boolean hasCollation(SyntaxNode tree, List<Column> read) {
        return tree.mentionsCollation()
                || read.stream().anyMatch(column -> !column.collation().isEmpty());
    }

    /** Returns the columns of a query that can run on its own, and whose result can pass between tasks. */
    List<Column> describe(String query) throws IOException {
        List<Column> columns;
        try {
            columns = duck.describe(query);
        } catch (FormatException e) {
            throw new NotDistributable("a subquery that depends on its context");
        }
        for (Column column : columns) {
            NotDistributable.unless(column.canBeStored(), "a value of the type " + column.type());
        }
        return columns;
    }
}
