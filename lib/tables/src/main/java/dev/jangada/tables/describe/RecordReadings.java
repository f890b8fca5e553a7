package dev.jangada.tables.describe;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.text.ByteSink;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.csv.CsvSample;
import dev.jangada.tables.csv.Notation;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.ShapeCodec;
import dev.jangada.tables.model.ValueReading;
import dev.jangada.tables.model.ValueReading.Style;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the readings of the CSV columns of a record class, as a {@link TableSurvey} does for rows. The class has
 * settled the types, so a small sample is enough, unless it leaves a column empty or in doubt. Owned by one thread.
 */
public final class RecordReadings {
    private static final long FIRST_BYTES = 64 << 10;

    /** This much of a single file is enough if it shows the decimal separator, which then settles all numbers. */
    private static final long FEWEST_BYTES = 4 << 10;

    /** The sample is shared among this many files. */
    private static final int FEW_FILES = 8;

    /** While a column is in doubt, as many files are opened as for the rows of a remote table. */
    private static final int MAX_FILES = 100;

    /** The fields of the record, by their exact and their normalized names. */
    private final Map<String, Shape.Field> fields = new HashMap<>();

    private final Notation notation;
    private final long sampleBytes;
    private final List<ListedFile> files;
    private final CsvColumns columns;
    private final Map<String, Shape.Field> components = new LinkedHashMap<>();
    private final Set<String> opened = new HashSet<>();
    private long bytes;
    private boolean hasAllRows = true;

    /** Starts the survey of some files. */
    public RecordReadings(TableOptions options, Shape.Struct record, List<ListedFile> all) {
        record.fields().forEach(field -> fields.put(ColumnNames.normalize(field.column()), field));
        record.fields().forEach(field -> fields.put(field.column(), field));
        this.notation = options.csv().notation();
        this.sampleBytes = options.typing().sampleBytes();
        this.files = all.stream().filter(file -> file.length() > 0).toList();
        this.columns = new CsvColumns(options, false, files.size() > 1);
    }

    /** Examines the first rows of a file. */
    public void add(InputRange file, CsvDialect dialect) throws IOException {
        if (fields.values().stream().noneMatch(RecordReadings::hasNotation)) {
            return;
        }
        CsvSample sample = new CsvSample(dialect, file);
        for (String name : sample.columns()) {
            Shape.Field field = fields.getOrDefault(name, fields.get(ColumnNames.normalize(name)));
            if (field != null && hasNotation(field)) {
                components.putIfAbsent(name, field);
            }
        }
        columns.startFile(dialect, sample);
        int shares = Math.clamp(files.size(), 1, FEW_FILES);
        long before = bytes;
        for (long check = shares == 1 ? FEWEST_BYTES : FIRST_BYTES / shares; sample.next(); ) {
            bytes = before + sample.offset();
            if (sample.problem().isEmpty()) {
                columns.add(sample);
            }
            if (sample.offset() >= check) {
                boolean isEnough = sample.offset() >= FIRST_BYTES / shares || columns.showsDecimalSeparator();
                if (sample.offset() >= sampleBytes / shares || (isEnough && !isInDoubt() && hasValues())) {
                    hasAllRows = false;
                    return;
                }
                check = Math.min(2 * sample.offset(), sampleBytes / shares);
            }
        }
    }

    private static boolean hasNotation(Shape.Field field) {
        return field.shape().content() instanceof Shape.Scalar scalar && scalar.readsMarkers();
    }

    private boolean hasValues() {
        return columns.all().entrySet().stream()
                .allMatch(column -> !components.containsKey(column.getKey())
                        || column.getValue().count(false) > 0);
    }

    private boolean isInDoubt() {
        return readings(false).values().stream()
                .anyMatch(reading -> !reading.doubt().isEmpty());
    }

    /** Makes {@link #next} pass over a file. */
    public void markAsOpened(String fileName) {
        opened.add(fileName);
    }

    /** Returns a further file that may settle a doubt, or empty if none is needed. */
    public Optional<ListedFile> next() {
        if (opened.size() >= MAX_FILES || bytes >= sampleBytes || !isInDoubt()) {
            return Optional.empty();
        }
        return files.stream().filter(file -> !opened.contains(file.name())).findFirst();
    }

    private Map<String, ValueReading> readings(boolean isComplete) {
        Map<String, ValueReading> readings = new LinkedHashMap<>();
        components.forEach((name, field) -> readings.put(
                name,
                columns.choose(
                                List.of(name, field.column(), field.component()),
                                Optional.of((Shape.Scalar) field.shape().content()),
                                isComplete)
                        .reading()));
        return readings;
    }

    /** Returns the readings as a short text of letters and digits. */
    public String encode() {
        ByteSink out = new ByteSink(64);
        readings(hasAllRows && opened.size() >= files.size()).forEach((name, reading) -> {
            ShapeCodec.writeText(name, out);
            ShapeCodec.writeText(columns.separators(), out);
            reading.write(out);
            withoutEvidence(name, reading).write(out);
        });
        return Base64.getEncoder().encodeToString(Arrays.copyOf(out.bytes(), out.length()));
    }

    /** Returns the reading for a file with a separator that no sampled file has. It accepts only what is clear. */
    private ValueReading withoutEvidence(String name, ValueReading reading) {
        Shape.Field field = Objects.requireNonNull(components.get(name));
        boolean isGiven = notation.decimalSeparatorOf(List.of(name, field.column(), field.component()))
                .isPresent();
        return switch (reading.style()) {
            case DECIMAL_POINT, DECIMAL_COMMA -> isGiven ? reading : ValueReading.of(Style.PLAIN_WITHOUT_THOUSANDS, "");
            case DAY_FIRST, MONTH_FIRST -> ValueReading.of(Style.TIMES, "");
            default -> reading;
        };
    }

    /** Returns a dialect with the readings that {@link #encode} has returned. */
    public static CsvDialect complete(CsvDialect dialect, String encoded) {
        Map<String, ValueReading> readings = new HashMap<>();
        for (ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(encoded)); in.hasRemaining(); ) {
            String name = ShapeCodec.readText(in);
            String separators = ShapeCodec.readText(in);
            ValueReading sampled = ValueReading.read(in);
            ValueReading other = ValueReading.read(in);
            readings.put(name, separators.isEmpty() || separators.indexOf(dialect.separator()) >= 0 ? sampled : other);
        }
        return dialect.with(dialect.notation().withReadings(readings));
    }
}
