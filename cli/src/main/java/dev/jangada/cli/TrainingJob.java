package dev.jangada.cli;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.tables.Csv;
import dev.jangada.tables.Json;
import dev.jangada.tables.Parquet;
import java.time.LocalDate;

/** The table programs of {@link ClientTraining}. The argument {@code from} names the input format and selects one. */
public final class TrainingJob implements JobDefinition {
    record Sale(long id, String shop, int units, double score, LocalDate day) {}

    record Total(String shop, long units, double score) {}

    @Override
    public void define(JobBuilder job) {
        String from = job.arguments().string("from");
        if (from.equals("csv")) {
            job.read(Csv.of(Sale.class)).distinct().write(Json.output());
        } else if (from.equals("json")) {
            var best = job.read(Json.of(Sale.class)).keyBy(Sale::id).top(2, Sale::score);
            best.values().write(Parquet.output());
        } else {
            // Each read has one consumer, which therefore gets its columns.
            var totals = job.read(Parquet.of(Sale.class))
                    .filter(sale -> sale.id() > 0)
                    .keyBy(Sale::shop)
                    .aggregate(Total.class, all -> all.sum(Sale::units).average(Sale::score));
            var joined = job.read(Parquet.of(Sale.class))
                    .join(totals, Sale::shop, Total::shop)
                    .map((sale, total) -> total);
            joined.orderBy(by -> by.desc(Total::score)).limit(10).write(Csv.output());
        }
    }
}
