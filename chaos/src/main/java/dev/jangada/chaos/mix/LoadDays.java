package dev.jangada.chaos.mix;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.Type;
import dev.jangada.tables.Parquet;
import java.time.LocalDate;

/** Replaces some days of a table. Each day gets {@link #rows} rows, which have the version of the load. */
public final class LoadDays implements JobDefinition {
    /** A row of the table. */
    public record Event(LocalDate day, long id, long version) {}

    /** Returns the number of rows that a version has for each day. */
    public static long rows(long version) {
        return 100 + version;
    }

    @Override
    public void define(JobBuilder job) {
        LocalDate first = LocalDate.parse(job.arg("first"));
        long version = job.arg("version", 0L);
        job.generate(job.arg("days", 1))
                .flatMap(Type.record(Event.class), (day, out) -> {
                    for (long id = 0; id < rows(version); id++) {
                        out.emit(new Event(first.plusDays(day), id, version));
                    }
                })
                .write(Parquet.output().partitionedBy("day").replacePartitions());
    }

    /** Writes the day, the version and the number of rows for each version in each day of a table. */
    public static final class Count implements JobDefinition {
        private record Key(LocalDate day, long version) {}

        @Override
        public void define(JobBuilder job) {
            job.read(Parquet.of(Event.class))
                    .keyBy(event -> new Key(event.day(), event.version()))
                    .count()
                    .map((key, rows) -> key.day() + "," + key.version() + "," + rows)
                    .writeText();
        }
    }
}
