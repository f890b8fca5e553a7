package dev.jangada.sql.logical;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.sql.duck.TypeKind;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.duckdb.DuckDBDriver;
import org.junit.jupiter.api.Test;

/** An upgrade of DuckDB must not bring a function or an optimizer that nobody has classified. */
class CatalogTest {
    private static List<String> names(String query) throws SQLException {
        try (Connection connection = new DuckDBDriver().connect("jdbc:duckdb:", new Properties());
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT string_agg(DISTINCT #1) FROM (" + query + ")")) {
            result.next();
            return List.of(result.getString(1).split(","));
        }
    }

    @Test
    void allAggregatesAreKnown() throws SQLException {
        assertThat(names("SELECT function_name FROM duckdb_functions() WHERE function_type = 'aggregate'"))
                .hasSameElementsAs(Functions.AGGREGATES);
    }

    @Test
    void allVolatileFunctionsAreKnown() throws SQLException {
        assertThat(names("SELECT function_name FROM duckdb_functions() WHERE stability = 'VOLATILE'"))
                .hasSameElementsAs(Stream.concat(Functions.VOLATILE.stream(), Functions.OF_PROCESS.stream())
                        .toList());
    }

    @Test
    void allTypesHaveAKind() throws SQLException {
        // An array has the kind LIST. The other two are spelled with underscores.
        List<String> known = Stream.concat(
                        Stream.of("ARRAY", "TIME WITH TIME ZONE", "TIMESTAMP WITH TIME ZONE"),
                        Stream.of(TypeKind.values()).map(TypeKind::name))
                .toList();
        assertThat(names("SELECT logical_type FROM duckdb_types()")).isSubsetOf(known);
    }

    @Test
    void allOptimizersHaveBeenReviewed() throws SQLException {
        assertThat(names("FROM duckdb_optimizers()")).containsExactlyInAnyOrder("""
                expression_rewriter filter_pullup filter_pushdown empty_result_pullup cte_filter_pusher regex_range in_clause
                join_order deliminator unnest_rewriter unused_columns statistics_propagation common_subexpressions
                common_aggregate column_lifetime limit_pushdown row_group_pruner top_n top_n_window_elimination
                build_side_probe_side compressed_materialization duplicate_groups reorder_filter sampling_pushdown
                join_filter_pushdown extension materialized_cte aggregate_function_rewriter late_materialization cte_inlining
                common_subplan join_elimination window_self_join projection_pullup outer_join_simplification window_rewriter
                partitioned_execution partial_aggregate_pushdown remote_pushdown grouping_sets type_pushdown scalar_fn_pushdown
                distinct_aggregate_rewrite aggregate_reuse projection_placement redundant_order_keys""".split("\\s+"));
    }
}
