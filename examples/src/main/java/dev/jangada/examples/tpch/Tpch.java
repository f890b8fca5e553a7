package dev.jangada.examples.tpch;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.tables.Csv;
import java.util.List;
import java.util.function.Function;

/** Runs one TPC-H query on a directory with the eight tables, and writes the answer as CSV. */
public final class Tpch implements JobDefinition {

    private static final List<Function<Tables, DataSet<?>>> QUERIES = List.of(
            PricingQueries::q1,
            SupplierQueries::q2,
            OrderQueries::q3,
            OrderQueries::q4,
            RegionQueries::q5,
            PricingQueries::q6,
            RegionQueries::q7,
            RegionQueries::q8,
            RegionQueries::q9,
            CustomerQueries::q10,
            SupplierQueries::q11,
            OrderQueries::q12,
            CustomerQueries::q13,
            PricingQueries::q14,
            SupplierQueries::q15,
            SupplierQueries::q16,
            PricingQueries::q17,
            CustomerQueries::q18,
            PricingQueries::q19,
            SupplierQueries::q20,
            SupplierQueries::q21,
            CustomerQueries::q22);

    @Override
    public void define(JobBuilder job) {
        job.arguments().required("query", "1");
        int query = job.arguments().intValue("query", 1, 1, QUERIES.size());
        QUERIES.get(query - 1).apply(new Tables(job)).write(Csv.output());
    }
}
