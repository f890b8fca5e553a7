package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.parquet.ParquetRowWriter;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DuckDB reads tables with random schemas, and finds the values and the statistics that were written. */
class ParquetWriterIT {

    /** A shape, and the source of its values. */
    private record Source(Shape shape, Supplier<Object> values) {}

    private record Kind(Shape.Scalar shape, Function<Random, Object> value) {

        Kind(Primitive kind, Function<Random, Object> value) {
            this(Shape.Scalar.of(kind), value);
        }
    }

    private static final List<Kind> KINDS = List.of(
            new Kind(Primitive.BOOLEAN, Random::nextBoolean),
            new Kind(Primitive.BYTE, random -> (byte) random.nextInt()),
            new Kind(Primitive.INT, Random::nextInt),
            new Kind(Primitive.LONG, Random::nextLong),
            new Kind(Primitive.FLOAT, Random::nextFloat),
            new Kind(Primitive.DOUBLE, Random::nextGaussian),
            new Kind(Primitive.STRING, ParquetWriterIT::text),
            new Kind(Primitive.TEXT, random -> Utf8.of("-" + text(random)).slice(1)),
            new Kind(Primitive.DATE, random -> LocalDate.ofEpochDay(random.nextInt(-20_000, 50_000))),
            new Kind(Primitive.INSTANT, random -> Instant.ofEpochMilli(random.nextInt())),
            new Kind(Shape.Scalar.of(Primitive.LONG).withForm("uint_32"), random -> random.nextLong(1L << 32)),
            new Kind(Shape.Scalar.of(Primitive.UUID).withForm("uuid"), random -> new UUID(random.nextLong(), 7)),
            decimal(9),
            decimal(18),
            decimal(30));

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);

    @TempDir
    private Path directory;

    private static Kind decimal(int digits) {
        return new Kind(new Shape.Scalar(Primitive.DECIMAL, Map.of(), digits, 2), random -> {
            BigDecimal number =
                    new BigDecimal(new BigInteger(random.nextInt(3 * digits - 6), random), random.nextInt(3));
            return random.nextBoolean() ? number : number.negate();
        });
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder("x".repeat(random.nextInt(3) * random.nextInt(50)));
        for (int i = random.nextInt(6); i > 0; i--) {
            text.append(List.of("a", "b", "\u00e9", "\uff21", "\ud83d\ude00").get(random.nextInt(5)));
        }
        return text.toString();
    }

    /** Returns numbers in runs, from a range that may widen after the first page, so that a dictionary overflows. */
    private Supplier<Long> choices() {
        long range = List.of(1L, 2L, 5L, 300L, 9_000L, Long.MAX_VALUE).get(random.nextInt(6));
        long later = random.nextBoolean() ? range : Long.MAX_VALUE;
        int run = List.of(1, 1, 1, 12, 40, 30_000).get(random.nextInt(6));
        long[] state = {0, 0};
        return () -> {
            if (state[0]++ == 0 || random.nextInt(run) == 0) {
                state[1] = random.nextLong(state[0] < 21_000 ? range : later);
            }
            return state[1];
        };
    }

    private Source scalar() {
        Kind kind = KINDS.get(random.nextInt(KINDS.size()));
        Supplier<Long> choices = choices();
        return new Source(kind.shape, () -> kind.value.apply(new Random(choices.get() * 0x9e3779b97f4a7c15L)));
    }

    private Source struct(int fields, int depth) {
        List<Source> all = Stream.generate(() -> any(depth)).limit(fields).toList();
        return new Source(
                Shape.Struct.ofArrays(IntStream.range(0, fields)
                        .mapToObj(i -> Shape.Field.of("c" + i, all.get(i).shape))
                        .toList()),
                () -> all.stream().map(field -> field.values.get()).toArray());
    }

    private Source any(int depth) {
        Source content = switch (depth == 0 ? -1 : random.nextInt(6)) {
            case 0 -> struct(1 + random.nextInt(2), depth - 1);
            case 1 -> list(any(depth - 1));
            case 2 -> map(any(depth - 1));
            default -> scalar();
        };
        Supplier<Long> presence = choices();
        return random.nextBoolean()
                ? content
                : new Source(
                        new Shape.Maybe(content.shape),
                        () -> presence.get() % 3 == 0 ? Optional.empty() : Optional.of(content.values.get()));
    }

    private Source list(Source element) {
        Supplier<Long> sizes = choices();
        return new Source(
                new Shape.ListOf(element.shape),
                () -> Stream.generate(element.values)
                        .limit((sizes.get() + 1) % 4)
                        .toList());
    }

    private Source map(Source value) {
        return new Source(new Shape.MapOf(Shape.Scalar.of(Primitive.STRING), value.shape), () -> {
            Map<String, Object> entries = new HashMap<>();
            for (int i = random.nextInt(3); i > 0; i--) {
                entries.put(text(random), value.values.get());
            }
            return entries;
        });
    }

    @Test
    void duckDbReadsRandomTables() throws Exception {
        System.out.println("seed " + seed);
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duck.createStatement()) {
            statement.execute("SET disabled_optimizers = 'statistics_propagation'");
            for (int round = 0; round < 60; round++) {
                boolean isLarge = round % 10 == 0;
                Source table = struct(3, isLarge ? round / 10 % 2 : 3);
                List<Object> rows = Stream.generate(table.values)
                        .limit(isLarge ? 62_000 : random.nextInt(300))
                        .toList();
                Path file = directory.resolve(round + ".parquet");
                Shape.Struct shape = (Shape.Struct) table.shape;
                try (OutputStream out = Files.newOutputStream(file);
                        RowWriter writer = new ParquetRowWriter(
                                out, shape, round % 7 == 0 ? BlockCodec.GZIP : BlockCodec.ZSTD, Map.of())) {
                    for (Object row : rows) {
                        writer.write(row);
                    }
                }
                List<Object> read = Canonical.query(duck, "FROM '" + file + "'");
                assertThat(read.equals(Canonical.of(rows)))
                        .as("round %d of %s", round, shape)
                        .isTrue();
                if (!rows.isEmpty()) {
                    checkStatistics(duck, file, shape);
                }
            }
        }
    }

    private static void checkStatistics(Connection duck, Path file, Shape.Struct shape) throws SQLException {
        for (Shape.Field field : shape.fields()) {
            if (field.shape().content() instanceof Shape.Scalar scalar) {
                boolean hasBounds = !List.of(Primitive.FLOAT, Primitive.DOUBLE, Primitive.UUID)
                        .contains(scalar.kind());
                List<Object> actual = Canonical.query(
                        duck,
                        ("SELECT count(*) - count(#), " + (hasBounds ? "min(#)::TEXT, max(#)::TEXT" : "NULL, NULL"))
                                        .replace("#", field.column())
                                + " FROM '" + file + "'");
                assertThat(Canonical.query(
                                duck,
                                "SELECT stats_null_count, stats_min_value, stats_max_value FROM parquet_metadata('"
                                        + file + "') WHERE path_in_schema = '" + field.column() + "'"))
                        .as("%s", field)
                        .isEqualTo(actual);
            }
        }
    }
}
