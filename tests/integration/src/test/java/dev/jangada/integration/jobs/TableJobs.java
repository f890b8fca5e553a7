package dev.jangada.integration.jobs;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.Type;
import dev.jangada.tables.Csv;
import dev.jangada.tables.Json;
import dev.jangada.tables.Parquet;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Jobs whose outputs are previewed. */
public final class TableJobs {
    private TableJobs() {}

    /** Has the types that a preview could print in another way than {@code jangada cat}. */
    public record Sale(
            long id,
            BigDecimal amount,
            double share,
            Optional<String> note,
            LocalDate day,
            Instant at,
            boolean isPaid) {}

    /** Writes three sales as the outputs {@code csv}, {@code json}, {@code parquet} and {@code days}. */
    public static final class Sales implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            var sales = job.generate(1)
                    .flatMap(task -> List.of(
                            sale(9_007_199_254_740_993L, "25000000.50", 1e21, Optional.of("null")),
                            sale(2, "0.10", Double.NaN, Optional.empty()),
                            sale(3, "-7.00", 0.1, Optional.of("<b>é</b>"))))
                    .returns(Type.record(Sale.class));
            sales.write(Csv.output(), "csv");
            sales.write(Json.output(), "json");
            sales.write(Parquet.output().decimal("amount", 18, 2), "parquet");
            sales.write(Csv.output().partitionedBy("day"), "days");
        }

        private static Sale sale(long id, String amount, double share, Optional<String> note) {
            return new Sale(
                    id,
                    new BigDecimal(amount),
                    share,
                    note,
                    LocalDate.of(2026, 3, 1),
                    Instant.EPOCH.plusSeconds(2_000_000_000),
                    id == 2);
        }
    }

    /** Copies a CSV table. */
    public static final class Copy implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Csv.rows()).write(Csv.output());
        }
    }
}
