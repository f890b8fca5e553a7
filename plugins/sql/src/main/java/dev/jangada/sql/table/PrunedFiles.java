package dev.jangada.sql.table;

import dev.jangada.api.format.ListedFile;
import dev.jangada.sql.duck.Duck;
import dev.jangada.tables.model.ColumnFilter.Relation;
import dev.jangada.tables.model.FilePruner;
import dev.jangada.tables.model.FilePruner.Condition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Finds the files of an external table that the bounds of a scan exclude. */
public final class PrunedFiles {
    private PrunedFiles() {}

    /** Returns their indexes. */
    public static BitSet of(Duck duck, TableAccess scan, List<ListedFile> files) throws IOException {
        List<Condition> conditions = new ArrayList<>();
        for (TableAccess.Bound bound : scan.bounds()) {
            for (List<String> row : valueOf(duck, bound)) {
                Condition opposite = condition(bound, bound.lower() ? Relation.AT_MOST : Relation.AT_LEAST, row);
                conditions.add(condition(
                        bound,
                        conditions.contains(opposite)
                                ? Relation.EQUAL
                                : bound.lower() ? Relation.AT_LEAST : Relation.AT_MOST,
                        row));
            }
        }
        Predicate<ListedFile> mayMatch = FilePruner.of(files, conditions);
        BitSet pruned = new BitSet();
        IntStream.range(0, files.size())
                .filter(i -> !mayMatch.test(files.get(i)))
                .forEach(pruned::set);
        return pruned;
    }

    /**
     * Returns a row with the constant in the type of its column. No value of the column lies between a constant and
     * its rounded form, so the bound still holds. There is no row if DuckDB would instead convert the column in a way
     * that merges some of its values.
     */
    private static List<List<String>> valueOf(Duck duck, TableAccess.Bound bound) throws IOException {
        return duck.rows("SELECT CAST(v AS VARCHAR) FROM (SELECT c, TRY_CAST(c AS "
                + bound.column().type() + ") AS v"
                + " FROM (SELECT " + bound.constant() + " AS c)) WHERE v IS NOT NULL"
                + " AND IF(typeof(v) = 'VARCHAR', typeof(c) = 'VARCHAR',"
                + " typeof(c) = typeof(v) OR NOT regexp_matches(typeof(c), 'ZONE|DOUBLE|FLOAT'))");
    }

    private static Condition condition(TableAccess.Bound bound, Relation relation, List<String> constant) {
        return new Condition(bound.column().name(), Optional.empty(), relation, constant);
    }
}
