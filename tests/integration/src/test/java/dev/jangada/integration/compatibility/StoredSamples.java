package dev.jangada.integration.compatibility;

import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.JsonValue;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The archives {@code tests/baseline/stored-COMMIT.zip}, and the objects in their data sets. A build of that commit
 * wrote each archive, with the script {@code write} and the job {@code Samples.java} that it contains.
 */
final class StoredSamples {
    /** The commit that defines format 1. */
    static final String FORMAT_1 = "57b0a4c6";

    /** The commit that defines the earlier layout of outputs and data sets. */
    static final String EARLIER = "8507a5f0";

    enum Color {
        RED,
        GREEN
    }

    record Key(String name, int number, List<String> path) {}

    record Point(int x, long y) {}

    record Boxed(Long count, Integer rank) {}

    record Inner(String text, double share) {}

    record Value(
            String string,
            Utf8 text,
            long big,
            int small,
            double share,
            boolean flag,
            Instant instant,
            short word,
            byte tiny,
            float single,
            BigDecimal price,
            LocalDate date,
            LocalTime time,
            LocalDateTime dateTime,
            UUID id,
            JsonValue json,
            Color color,
            Inner inner,
            List<Long> numbers,
            List<Inner> inners,
            List<List<String>> nested,
            Optional<String> some,
            Optional<Inner> maybe,
            Map<String, Long> counts,
            Map<Integer, Optional<Inner>> byNumber,
            String last) {}

    private StoredSamples() {}

    /** Unpacks the archive of a commit into a directory, and returns that. */
    static Path unpack(String commit, Path directory) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(Baseline.ROOT.resolve("stored-" + commit + ".zip"));
                Stream<Path> entries = Files.walk(zip.getPath("/"))) {
            for (Path entry : entries.skip(1).toList()) {
                Files.copy(entry, directory.resolve(entry.toString().substring(1)));
            }
        }
        return directory;
    }

    /** Returns the objects of the data set {@code records}, which has two runs that overlap. */
    static Map<Key, Value> records() {
        Map<Key, Value> records = new HashMap<>();
        for (int n = 0; n < 50; n++) {
            records.put(key(n), value(n, n < 30 ? "first" : "second"));
        }
        return records;
    }

    static Key key(int n) {
        return new Key("k" + n % 7, n % 2, n == 0 ? List.of() : List.of("p", Integer.toString(n)));
    }

    static Value value(int n, String round) {
        Inner inner = new Inner("in\0" + n, n / 4.0);
        return new Value(
                "s\0" + n,
                Utf8.of("t" + n),
                -n * 1_000_000_007L,
                n,
                n / 8.0,
                n % 2 == 0,
                Instant.ofEpochSecond(n, 5),
                (short) n,
                (byte) n,
                n / 2f,
                BigDecimal.valueOf(n * 10L, 2),
                LocalDate.ofEpochDay(n),
                LocalTime.ofSecondOfDay(n),
                LocalDateTime.of(2026, 1, 1, 0, 0).plusHours(n),
                new UUID(n, -n),
                JsonValue.parse("[" + n + "]"),
                Color.values()[n % 2],
                inner,
                n % 3 == 0 ? List.of() : List.of(0L, (long) n),
                List.of(inner, inner),
                List.of(List.of("a", ""), List.of()),
                n % 2 == 0 ? Optional.empty() : Optional.of("o" + n),
                n % 3 == 0 ? Optional.empty() : Optional.of(inner),
                Map.of("b", 2L, "a", (long) n),
                Map.of(1, Optional.of(inner), 2, Optional.empty()),
                round);
    }
}
