package dev.jangada.sql.logical;

import java.util.Set;

/** What is known about DuckDB's functions. A test compares the lists with its catalog, which takes too long to read for each query. */
final class Functions {
    static final Set<String> AGGREGATES = words("""
            any_value approx_count_distinct approx_quantile approx_top_k arbitrary arg_max arg_max_null arg_max_nulls_last
            arg_min arg_min_null arg_min_nulls_last argmax argmin array_agg avg bit_and bit_or bit_xor bitstring_agg bool_and
            bool_or combine_aggr corr count count_if count_star countif covar_pop covar_samp decimal_average entropy favg first
            fsum group_concat histogram histogram_exact kahan_sum kurtosis kurtosis_pop last list listagg lttb mad max max_by
            mean median min min_by mode product quantile quantile_cont quantile_disc regr_avgx regr_avgy regr_count
            regr_intercept regr_r2 regr_slope regr_sxx regr_sxy regr_syy reservoir_quantile sem skewness stddev stddev_pop
            stddev_samp string_agg sum sum_no_overflow sumkahan var_pop var_samp variance variant_group_object""");

    static final Set<String> VOLATILE = words("error gen_random_uuid random sleep_ms uuid uuidv4 uuidv7");

    /** These describe or change one DuckDB process, so a cluster has no answer to them. */
    static final Set<String> OF_PROCESS = words("""
            current_connection_id current_query current_query_id current_transaction_id currval nextval setseed setval stats
            vector_type write_log""");

    /** The table functions that compute their rows from their arguments. */
    static final Set<String> GENERATORS =
            words("generate_series json_each json_tree range repeat repeat_row test_all_types unnest");

    /** The sum of partial results is the result. */
    static final Set<String> ADDITIVE = words("count count_if count_star countif sum");

    /** The function itself combines partial results. */
    static final Set<String> SELF_MERGING = words("bit_and bit_or bit_xor bool_and bool_or max min");

    /** Like the two kinds above, these ignore the order of rows, unless they are given floating-point numbers. */
    static final Set<String> COMMUTATIVE = words(
            "approx_count_distinct avg cume_dist dense_rank median percent_rank quantile_cont quantile_disc rank");

    /** The results of these show the order of their rows. */
    static final Set<String> POSITIONAL =
            words("any_value arbitrary array_agg first group_concat last list listagg string_agg");

    private Functions() {}

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s+"));
    }
}
