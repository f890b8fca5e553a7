package dev.jangada.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.type.JsonValue;
import dev.jangada.engine.task.TaskException;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.tables.AnyTable;
import dev.jangada.tables.Row;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.inspect.JsonView;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Damages one row of a generated table, and divides the table in a random way. In Java, in the reader of Python and in
 * SQL, each row must then be in the result, among the rejects, or named by an error.
 */
@Slow
class DamagedRowsSimTest {
    private static final int ROWS = 40;

    private static final List<UnaryOperator<String>> DAMAGE = List.of(
            row -> row + ",more",
            row -> row.substring(0, row.lastIndexOf(',')),
            row -> row.replace(",", ";"),
            row -> row.replace("name", "na\"me\"x,"),
            row -> row.replace("name", "\"na\"me"),
            row -> row.replace("name", "\"name"),
            row -> row.replace("1.5", "\"n/a\""),
            row -> row.replace("1.5", "007"),
            row -> row.replace("1.5", "12345678901234567891"),
            row -> row.substring(0, row.length() / 2));

    @TempDir
    private Path directory;

    private final Map<String, byte[]> files = new TreeMap<>();

    /** The ids in the result and the number of rejects, or an error. */
    private record Outcome(List<String> ids, int rejects, String error) {}

    static LongStream seeds() {
        // The short form has each damage in each format, at one of the three places.
        return Tier.isLongForm()
                ? LongStream.range(0, 600)
                : LongStream.range(0, 20).map(seed -> seed + seed % 3 * 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noRowIsLost(long seed) throws Exception {
        Random random = new Random(seed * 1_000_003);
        int damaged = List.of(0, ROWS - 1, random.nextInt(ROWS)).get((int) (seed / 20 % 3));
        String place = write(seed % 2 == 0, damaged, DAMAGE.get((int) (seed / 2 % DAMAGE.size())), random);
        int splitBytes = 20 + random.nextInt(400);
        Map<String, String> options = new TreeMap<>(Map.of("sample", random.nextInt(2) == 0 ? "1" : "1MiB"));

        // If the damaged row is the whole sample, it decides the types, and the other rows may be the bad ones.
        boolean decidesTypes = damaged == 0 && "1".equals(options.get("sample"));
        String named = decidesTypes ? "(?s).*1[0-9]\\.(csv|json).*line [123]\\b.*" : place;

        for (String onError : List.of("fail", "skip")) {
            options.put("on_error", onError);
            Outcome java = inJava(options, splitBytes);
            Outcome python = asJson(options, 20 + random.nextInt(400));
            Outcome sql = inSql(options, splitBytes);
            if (java.error().isEmpty()) {
                assertThat(java.ids().size() + java.rejects()).isEqualTo(ROWS);
                assertThat(java.rejects()).isLessThanOrEqualTo(onError.equals("fail") ? 0 : decidesTypes ? ROWS : 1);
                assertThat(python).isEqualTo(java);
                assertThat(sql).isEqualTo(new Outcome(java.ids(), 0, ""));
            } else {
                // An open quote hides where its row ends, so that error has only the offset of the row.
                assertThat(List.of(java.error(), python.error(), sql.error()))
                        .allMatch(error -> error.matches(named) || error.contains("ends inside a quoted field"), named);
            }
        }
    }

    /** Writes the files, and returns a pattern for a message that names the damaged row. */
    private String write(boolean isCsv, int damaged, UnaryOperator<String> damage, Random random) throws IOException {
        Path table = Files.createDirectories(directory.resolve("t"));
        String place = "";
        int id = 0;
        for (int file = 10; id < ROWS; file++) {
            List<String> lines = new ArrayList<>(isCsv ? List.of("id,name,x") : List.of());
            String name = file + (isCsv ? ".csv" : ".json");
            for (int end = Math.min(ROWS, id + 1 + random.nextInt(ROWS)); id < end; id++) {
                String row = String.format(isCsv ? "%d,name,1.5" : "{\"id\":%d,\"text\":\"name\",\"x\":1.5}", id);
                lines.add(id == damaged ? damage.apply(row) : row);
                place = id == damaged ? "(?s).*" + name + ".*line " + lines.size() + "\\b.*" : place;
            }
            files.put(name, Files.readAllBytes(Files.write(table.resolve(name), lines)));
        }
        return place;
    }

    private Outcome inJava(Map<String, String> options, int splitBytes) throws IOException {
        AnyTable<Row> format = AnyTable.rows();
        for (Map.Entry<String, String> option : options.entrySet()) {
            format = format.option(option.getKey(), option.getValue());
        }
        Outcome good = read(format, splitBytes, false, row -> row.getString("id"));
        if (format.rejectOutput().isEmpty() || !good.error().isEmpty()) {
            return good;
        }
        Outcome bad = read(format.rejectOutput().get().source(), splitBytes, false, String::valueOf);
        return new Outcome(good.ids(), bad.ids().size(), bad.error());
    }

    private Outcome asJson(Map<String, String> texts, int splitBytes) throws IOException {
        TableOptions options = TableOptions.parse(texts);
        return read(
                new JsonView(options, true),
                splitBytes,
                options.skipsBadRows(),
                row -> Objects.requireNonNull(
                                JsonValue.parse(row.toString()).members().get("id"))
                        .text());
    }

    private Outcome inSql(Map<String, String> options, int splitBytes) throws Exception {
        QueryRun run = QueryRun.hashing(splitBytes);
        for (Map.Entry<String, String> option : options.entrySet()) {
            run = run.with("t." + option.getKey(), option.getValue());
        }
        try (Oracle data = new Oracle(directory)) {
            data.tables().put("t", directory.resolve("t"));
            return new Outcome(
                    run.run("FROM t", data).rows().stream()
                            .map(row -> row.get(0))
                            .toList(),
                    0,
                    "");
        } catch (TaskException e) {
            return new Outcome(List.of(), 0, String.valueOf(e.getMessage()));
        }
    }

    /** Reads the files as the tasks of a job would. */
    private <T> Outcome read(ReadFormat<T> format, int splitBytes, boolean skips, Function<T, String> id)
            throws IOException {
        List<String> ids = new ArrayList<>();
        int rejects = 0;
        for (InputRange range : ranges(format, splitBytes)) {
            try (ReadFormat.Reader<T> reader = format.open(range)) {
                while (reader.next()) {
                    try {
                        ids.add(id.apply(reader.record()));
                    } catch (BadRecordException e) {
                        if (!skips) {
                            return new Outcome(
                                    List.of(), 0, range.fileName() + ", line " + reader.lineNumber() + ": " + e);
                        }
                        rejects++;
                    }
                }
            } catch (FormatException e) {
                return new Outcome(List.of(), 0, e.toString());
            }
        }
        return new Outcome(ids, rejects, "");
    }

    private List<InputRange> ranges(ReadFormat<?> format, int splitBytes) throws IOException {
        ReadFormat.Survey survey = format.survey(files.entrySet().stream()
                        .map(file -> new ListedFile(file.getKey(), file.getValue().length))
                        .toList())
                .orElseThrow();
        for (Optional<ListedFile> next = survey.next(); next.isPresent(); next = survey.next()) {
            survey.read(range(next.get().name(), 0, Integer.MAX_VALUE, ""));
        }
        String description = survey.result();
        List<InputRange> ranges = new ArrayList<>();
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            int step = format.canSplit(range(file.getKey(), 0, Integer.MAX_VALUE, ""))
                    ? splitBytes
                    : file.getValue().length;
            for (int start = 0; start < file.getValue().length; start += step) {
                ranges.add(range(file.getKey(), start, start + step, description));
            }
        }
        return ranges;
    }

    private InputRange range(String name, int start, int end, String survey) {
        byte[] bytes = Objects.requireNonNull(files.get(name));
        return new ByteArrayRange(name, bytes, start, Math.min(end, bytes.length), false).surveyed(survey);
    }
}
