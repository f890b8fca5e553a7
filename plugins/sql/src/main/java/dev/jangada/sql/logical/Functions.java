package dev.jangada.sql.logical;

import java.util.Set;

/**
 * What is known about DuckDB's functions. A test compares the lists with its catalog, which takes too long to read for
 * each query.
 */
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

    /** These return any one of their values, so they promise no order. */
    static final Set<String> ARBITRARY = words("any_value arbitrary");

    /** The results of these macros and window functions also show the order of their rows. */
    static final Set<String> OTHER_POSITIONAL = words("""
            first_value json_group_array json_group_object lag last_value lead nth_value ntile row_number
            variant_group_array variant_group_object""");

    /** The window functions that give peers the same result. */
    static final Set<String> RANKS = words("cume_dist dense_rank percent_rank rank rank_dense");

    /** These aggregates return a value of their first argument, with its collation. */
    static final Set<String> PICKING = words("arg_max arg_min first max min");

    static final Set<String> AVERAGES = words("avg mean");

    /** In a select list, these turn a list into rows or a struct into columns. */
    static final Set<String> UNNESTING = words("unlist unnest");

    /** These return an element of a list or of a map. */
    static final Set<String> ELEMENT = words("array_extract list_extract map_extract_value unnest");

    /** These do not look into their argument. */
    static final Set<String> SIZE = words("array_length cardinality count len length");

    /** These return the results of a lambda for each element of a list. */
    static final Set<String> TRANSFORMING = words("array_apply array_transform list_apply list_transform");

    /** These return the elements of a list that a lambda accepts. */
    static final Set<String> FILTERING = words("array_filter list_filter");

    private Functions() {}

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s+"));
    }
}
