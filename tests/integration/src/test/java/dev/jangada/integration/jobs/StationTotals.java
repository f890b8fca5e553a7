package dev.jangada.integration.jobs;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.type.Type;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sums the readings of each station with a read format, an operator and a write format of its own. With the argument
 * {@code counts=true} it also writes the number of readings of each station, which takes several steps.
 */
public final class StationTotals implements JobDefinition {

    /** The size of a stored reading: the station as an {@code int}, then the value as a {@code long}. */
    public static final int READING_BYTES = Integer.BYTES + Long.BYTES;

    record Reading(int station, long value) {}

    @Override
    public void define(JobBuilder job) {
        DataSet<Reading> readings = job.read(new BinaryReadings());
        DataSet<Reading> totals = readings.transform(Type.record(Reading.class), PartialSums::new)
                .keyBy(Reading::station)
                .mapValues(Reading::value)
                .sum()
                .map(Reading::new);
        if (job.arguments().flag("counts")) {
            totals = totals.union(readings.map(Reading::station).countByValue().map(Reading::new));
        }
        totals.write(new Csv());
    }

    /** Sums within a task, and emits nothing before {@link #finish()}. */
    private static final class PartialSums implements Operator<Reading, Reading> {
        private final Map<Integer, Long> sums = new TreeMap<>();
        private @Nullable Collector<Reading> out;

        @Override
        public void open(TaskContext context, Collector<Reading> collector) {
            out = collector;
        }

        @Override
        public void accept(Reading reading) {
            sums.merge(reading.station(), reading.value(), Long::sum);
        }

        @Override
        public void finish() {
            sums.forEach((station, sum) -> Objects.requireNonNull(out).emit(new Reading(station, sum)));
        }
    }

    private static final class BinaryReadings implements ReadFormat<Reading> {
        @Override
        public String id() {
            return "readings";
        }

        @Override
        public Type<Reading> type() {
            return Type.record(Reading.class);
        }

        @Override
        public Splitting splitting() {
            return Splitting.BYTES;
        }

        @Override
        public Reader<Reading> open(InputRange range) throws IOException {
            long first = (range.start() + READING_BYTES - 1) / READING_BYTES * READING_BYTES;
            InputStream in = new BufferedInputStream(range.openStream(first));
            return new Reader<>() {
                private final ByteBuffer bytes = ByteBuffer.allocate(READING_BYTES);
                private long position = first;

                @Override
                public boolean next() throws IOException {
                    int count = position < range.end() ? in.readNBytes(bytes.array(), 0, READING_BYTES) : 0;
                    if (count > 0 && count < READING_BYTES) {
                        throw new FormatException("file " + range.fileName() + " ends within a reading");
                    }
                    position += count;
                    return count > 0;
                }

                @Override
                public Reading record() {
                    return new Reading(bytes.getInt(0), bytes.getLong(Integer.BYTES));
                }

                @Override
                public long offset() {
                    return position - READING_BYTES;
                }

                @Override
                public long bytesRead() {
                    return position - first;
                }
            };
        }
    }

    /** Writes a header, one line for each record, and a footer with the number of records. */
    private static final class Csv implements WriteFormat<Reading> {
        @Override
        public String id() {
            return "csv";
        }

        @Override
        public String extension() {
            return ".csv";
        }

        @Override
        public Writer<Reading> open(OutputStream part, Type<Reading> type) throws IOException {
            writeLine(part, "station,value");
            return new Writer<>() {
                private long rows;

                @Override
                public void write(Reading reading) throws IOException {
                    writeLine(part, reading.station() + "," + reading.value());
                    rows++;
                }

                @Override
                public void close() throws IOException {
                    writeLine(part, "# " + rows + " rows");
                }
            };
        }

        private static void writeLine(OutputStream part, String line) throws IOException {
            part.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }
}
