package dev.jangada.api.internal.rejects;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.error.RequirementFailedException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.RejectOutput;
import dev.jangada.api.type.Type;
import java.util.Locale;

/** Reads the bad records of a format, up to their limit. */
public final class Rejects {
    private Rejects() {}

    /** Adds the bad records of some inputs to a job, which fails if they exceed the limit. */
    public static <B> DataSet<B> read(RejectOutput<B> rejects, JobBuilder job, String... inputs) {
        ReadFormat<B> source = rejects.source();
        DataSet<B> all = job.read(source, inputs);
        long most = rejects.limit();
        if (most == Long.MAX_VALUE) {
            return all;
        }
        return all.flatMapToPairs(Type.LONG, source.type(), (record, out) -> out.emit((Long) 0L, record))
                .reduceGroups(Type.LONG, source.type(), (key, records, out) -> {
                    long count = 0;
                    for (B record : records) {
                        if (++count > most) {
                            throw new RequirementFailedException(String.format(
                                    Locale.ROOT,
                                    "a reader has skipped more than %,d bad rows, such as %.500s: fix the cause, or"
                                            + " raise maxErrors (max_errors in SQL)",
                                    most,
                                    record));
                        }
                        out.emit(key, record);
                    }
                })
                .values();
    }
}
