package dev.jangada.tables;

import dev.jangada.api.format.WriteFormat;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tells an output the columns of all its {@link Row}s. Thread-safe. */
sealed interface OutputRows {

    /** Opens a part. */
    interface Opening {
        WriteFormat.Writer<Object> open() throws IOException;
    }

    /** Returns the columns. Call it while a part is opened, or after {@link #see}. */
    RowSurvey.Summary summary(RowSurvey survey);

    default void see(Object row) {}

    /** Returns a writer that opens its part once the columns are known. */
    default WriteFormat.Writer<Object> writer(Opening part) throws IOException {
        return part.open();
    }

    /** An earlier step has looked at all rows. */
    record Surveyed(Supplier<RowSurvey.Summary> found) implements OutputRows {
        @Override
        public RowSurvey.Summary summary(RowSurvey survey) {
            return found.get();
        }
    }

    /** All rows have the same columns, so any of them serves. A part without rows has no bytes. */
    final class Uniform implements OutputRows {
        private volatile @Nullable Row sample;

        @Override
        public RowSurvey.Summary summary(RowSurvey survey) {
            return survey.of(Objects.requireNonNull(sample, "no row has been seen"), "");
        }

        @Override
        public void see(Object row) {
            if (sample == null) {
                sample = (Row) row;
            }
        }

        @Override
        public WriteFormat.Writer<Object> writer(Opening part) {
            return new WriteFormat.Writer<>() {
                private WriteFormat.@Nullable Writer<Object> out;

                @Override
                public void write(Object row) throws IOException {
                    if (out == null) {
                        see(row);
                        out = part.open();
                    }
                    out.write(row);
                }

                @Override
                public void close() throws IOException {
                    if (out != null) {
                        out.close();
                    }
                }
            };
        }
    }
}
