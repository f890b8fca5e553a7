package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.testing.LocalRun;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RoundedAverageTest {
    record Sale(String shop, BigDecimal price, Optional<Integer> items) {}

    @Test
    void averageIsRoundedHalfUpToTheDeclaredScale() {
        record Mean(
                String shop,
                @Decimal(precision = 12, scale = 2) BigDecimal price,
                @Decimal(precision = 4, scale = 0) Optional<BigDecimal> items) {}

        LocalRun run = LocalRun.of(job -> job.read(Csv.of(Sale.class))
                .keyBy(Sale::shop)
                .aggregate(Mean.class, all -> all.average(Sale::price).average(sale -> sale.items()))
                .write(Csv.output()));

        assertThat(run.input("shop,price,items\na,10.00,2\na,10.00,3\na,12.00,\nb,-0.02,\nb,-0.03,\n")
                        .run()
                        .output())
                .containsExactly("shop,price,items", "a,10.67,3", "b,-0.03,");
    }

    @Test
    void averageWithMoreThan34DigitsIsExact() {
        record Mean(@Decimal(precision = 38, scale = 37) BigDecimal value) {}

        LocalRun run = LocalRun.of(job -> job.of(List.of(0L, 1L, 1L))
                .aggregate(Mean.class, all -> all.average(n -> n))
                .write(Csv.output()));

        assertThat(run.run().output()).containsExactly("value", "0." + "6".repeat(36) + "7");
    }

    @Test
    void sumIsNotRounded() {
        record Total(@Decimal(precision = 12, scale = 2) BigDecimal value) {}

        LocalRun run = LocalRun.of(job -> job.of(List.of(new BigDecimal("0.125")))
                .aggregate(Total.class, all -> all.sum(n -> n))
                .write(Csv.output()));

        assertThatThrownBy(run::run).hasMessageContaining("setScale");
    }
}
