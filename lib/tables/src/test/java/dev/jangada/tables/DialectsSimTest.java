package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ReadFormat;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A random table in a random dialect is read back equal, or is refused for an ambiguity that it really has. */
class DialectsSimTest {
    private static final long SEED = Long.getLong("dialects.seed", 103);
    private static final int ROUNDS = Integer.getInteger("dialects.rounds", 300);

    private static final List<String> TEXTS = List.of(
            "Recife",
            "S\u00e3o Paulo",
            "Porto, Norte",
            "a;b",
            "x|y",
            "say \"hi\", ok",
            "12\" disk",
            "two\nlines",
            "C:\\dir");

    record Sale(String city, Optional<Long> n, Optional<Double> price, LocalDate day) {}

    /** How a table is saved. */
    private record Dialect(
            String separator,
            String lineEnd,
            boolean hasBackslashes,
            boolean quotesAll,
            boolean hasDecimalComma,
            String marker,
            String datePattern,
            String rowEnd) {

        static Dialect of(Random random) {
            String separator = any(random, ",", ",", ";", "\t", "|", ", ");
            return new Dialect(
                    separator,
                    any(random, "\n", "\r\n", "\r"),
                    random.nextInt(4) == 0,
                    random.nextInt(4) == 0,
                    random.nextInt(3) == 0,
                    any(random, "", "", "NA", "NULL", "\\N", "n/a"),
                    any(random, "uuuu-MM-dd", "dd/MM/uuuu", "M/d/uuuu", "dd.MM.uuuu", "uuuu/MM/dd", "d MMM uuuu"),
                    random.nextInt(5) == 0 ? separator : "");
        }

        String line(String... fields) {
            return Stream.of(fields).map(this::field).collect(Collectors.joining(separator, "", rowEnd + lineEnd));
        }

        private String field(String text) {
            boolean needsQuotes =
                    text.contains(separator.substring(0, 1)) || text.contains("\"") || text.contains("\n");
            if (text.equals(marker) || !(quotesAll || needsQuotes)) {
                return text;
            }
            return '"' + text.replace("\"", hasBackslashes ? "\\\"" : "\"\"") + '"';
        }

        String line(Sale sale) {
            return line(
                    sale.city(),
                    sale.n().map(String::valueOf).orElse(marker),
                    sale.price()
                            .map(price -> String.format(hasDecimalComma ? Locale.GERMANY : Locale.ROOT, "%.2f", price))
                            .orElse(marker),
                    DateTimeFormatter.ofPattern(datePattern, Locale.ENGLISH).format(sale.day()));
        }
    }

    private static String any(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** The first row has all values, so that no column consists of markers alone. */
    private static Sale sale(Random random, boolean isFirst) {
        return new Sale(
                TEXTS.get(random.nextInt(TEXTS.size())),
                Optional.of(random.nextLong(-50, 5_000)).filter(n -> isFirst || random.nextInt(5) > 0),
                Optional.of(BigDecimal.valueOf(random.nextInt(200_000), 2).doubleValue())
                        .filter(price -> isFirst || random.nextInt(5) > 0),
                LocalDate.of(2026, 1, 1).plusDays(random.nextInt(365)));
    }

    private static String save(List<Sale> sales, Dialect dialect, boolean hasHeader, Random random) {
        String end = dialect.lineEnd();
        String emptyRow = any(random, "", "  ", dialect.separator().repeat(3)) + end;
        StringBuilder file = new StringBuilder(any(random, "", "", "\ufeff"));
        file.append(any(
                random,
                "",
                "",
                "sep=" + dialect.separator().charAt(0) + end,
                "Sales report" + end,
                "Sales of 2026" + dialect.separator().repeat(3) + end + emptyRow,
                "# Exported: 2026-01-31, 10:00" + end + "# By: Ana" + end));
        file.append(hasHeader ? dialect.line("city", "n", "price", "day") : "");
        for (Sale sale : sales) {
            file.append(dialect.line(sale)).append(random.nextInt(8) == 0 ? emptyRow : "");
        }
        return file.toString();
    }

    @Test
    void tableIsReadBackOrIsAmbiguous() throws IOException {
        System.out.println("DialectsSimTest: -Ddialects.seed=" + SEED);
        Random random = new Random(SEED);
        int refused = 0;
        List<String> wrong = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            List<Sale> sales = new ArrayList<>();
            for (int left = random.nextInt(2, 12); left > 0; left--) {
                sales.add(sale(random, sales.isEmpty()));
            }
            Dialect dialect = Dialect.of(random);
            String file = save(sales, dialect, random.nextInt(4) > 0, random);
            byte[] bytes = file.getBytes(random.nextInt(8) == 0 && !file.startsWith("\ufeff") ? UTF_16 : UTF_8);
            int size = random.nextInt(40, 400);
            List<Object> outcomes = List.of(
                    outcome(Csv.of(Sale.class), bytes, size, sale -> sale),
                    outcome(Csv.rows(), bytes, size, DialectsSimTest::toSale));
            for (Object outcome : outcomes) {
                if (outcome instanceof String message && message.contains("ambiguous") && isAmbiguous(sales, dialect)) {
                    refused++;
                } else if (!outcome.equals(sales)) {
                    wrong.add("round " + round + " gives " + outcome + " for\n" + file);
                }
            }
        }
        System.out.println("DialectsSimTest: " + refused + " of " + 2 * ROUNDS + " readings were refused");
        assertThat(wrong).isEmpty();
    }

    /** Returns whether the day and the month of all dates could be swapped, which changes at least one. */
    private static boolean isAmbiguous(List<Sale> sales, Dialect dialect) {
        return dialect.datePattern().matches("(dd/MM|M/d)/uuuu")
                && sales.stream().allMatch(sale -> sale.day().getDayOfMonth() <= 12)
                && sales.stream()
                        .anyMatch(
                                sale -> sale.day().getDayOfMonth() != sale.day().getMonthValue());
    }

    private static <R> Object outcome(ReadFormat<R> format, byte[] file, int size, Function<R, Sale> toSale)
            throws IOException {
        try {
            return TableFiles.read(format, "f.csv", file, size).stream()
                    .map(toSale)
                    .toList();
        } catch (FormatException | BadRecordException | JobDefinitionException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static Sale toSale(Row row) {
        List<String> names = row.columns();
        if (names.size() != 4) {
            throw new BadRecordException("the row is " + row);
        }
        return new Sale(
                row.getString(names.get(0)),
                row.find(names.get(1), Long.class),
                row.find(names.get(2), Double.class),
                row.get(names.get(3), LocalDate.class));
    }
}
