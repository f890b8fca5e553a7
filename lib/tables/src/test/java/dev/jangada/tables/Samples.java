package dev.jangada.tables;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Records with every supported type, and values at the edges of each. */
final class Samples {

    enum Color {
        RED,
        GREEN
    }

    record Flat(
            long id,
            String text,
            Optional<String> note,
            int number,
            short small,
            byte tiny,
            double ratio,
            float single,
            boolean flag,
            @Decimal(precision = 9, scale = 2) BigDecimal price,
            @Decimal(precision = 18, scale = 4) Optional<BigDecimal> amount,
            @Decimal(precision = 38, scale = 10) BigDecimal huge,
            LocalDate day,
            LocalDateTime local,
            Instant moment,
            UUID uuid,
            Color color) {}

    record Point(int x, Optional<String> label) {}

    record Nested(
            long id,
            List<Optional<Long>> numbers,
            Optional<List<Point>> path,
            Map<String, List<String>> tags,
            Optional<Point> home) {}

    record Clock(long id, LocalTime time) {}

    static final List<Flat> FLAT = List.of(
            new Flat(
                    1,
                    "plain",
                    Optional.empty(),
                    0,
                    (short) 0,
                    (byte) 0,
                    0.1,
                    0.1f,
                    true,
                    new BigDecimal("10.50"),
                    Optional.empty(),
                    new BigDecimal("0.0000000001"),
                    LocalDate.of(2026, 1, 31),
                    LocalDateTime.of(2026, 1, 31, 23, 59),
                    Instant.EPOCH,
                    new UUID(0, 1),
                    Color.RED),
            new Flat(
                    2,
                    "a \"quoted\", text\nwith \\ and \u00e9\ud83d\ude00",
                    Optional.of(""),
                    Integer.MIN_VALUE,
                    Short.MIN_VALUE,
                    Byte.MIN_VALUE,
                    Double.NaN,
                    Float.NEGATIVE_INFINITY,
                    false,
                    new BigDecimal("-9999999.99"),
                    Optional.of(new BigDecimal("99999999999999.9999")),
                    new BigDecimal("-9999999999999999999999999999.9999999999"),
                    LocalDate.of(1900, 1, 1),
                    LocalDateTime.of(1969, 12, 31, 23, 59, 59, 999_999_000),
                    Instant.parse("1950-06-01T00:00:00.000001Z"),
                    new UUID(-1, -1),
                    Color.GREEN),
            new Flat(
                    Long.MAX_VALUE,
                    " spaces ",
                    Optional.of("NA"),
                    Integer.MAX_VALUE,
                    Short.MAX_VALUE,
                    Byte.MAX_VALUE,
                    2e23,
                    Float.MIN_NORMAL,
                    true,
                    new BigDecimal("0.00"),
                    Optional.of(new BigDecimal("-0.0001")),
                    new BigDecimal("1234567890123456789012345678.0123456789"),
                    LocalDate.of(9999, 12, 31),
                    LocalDateTime.of(9999, 12, 31, 0, 0, 1),
                    Instant.parse("2026-12-22T13:00:00.120Z"),
                    new UUID(7, 7),
                    Color.RED));

    static final List<Nested> NESTED = List.of(
            new Nested(1, List.of(), Optional.empty(), Map.of(), Optional.empty()),
            new Nested(
                    2,
                    List.of(Optional.of(1L), Optional.empty()),
                    Optional.of(List.of()),
                    Map.of("a", List.of()),
                    Optional.of(new Point(1, Optional.empty()))),
            new Nested(
                    3,
                    List.of(Optional.empty()),
                    Optional.of(List.of(new Point(2, Optional.of("two")), new Point(3, Optional.empty()))),
                    Map.of("b", List.of("x", "y"), "c", List.of("z")),
                    Optional.of(new Point(4, Optional.of("")))));

    static final List<Clock> CLOCKS =
            List.of(new Clock(1, LocalTime.MIDNIGHT), new Clock(2, LocalTime.of(23, 59, 59, 999_999_000)));

    private Samples() {}

    static TableOutput output(String extension) {
        return switch (extension) {
            case "csv" -> Csv.output();
            case "jsonl" -> Json.output();
            case "parquet" -> Parquet.output();
            default -> Avro.output();
        };
    }
}
