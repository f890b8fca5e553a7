package dev.jangada.api.internal.spi;

import dev.jangada.api.format.Newline;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.text.Utf8;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Creates the formats behind {@code Text}, {@code Tsv}, {@code FixedLength} and {@code WholeFiles}. The module
 * {@code jangada-formats} implements this service, so that the API has no readers in it. Thread-safe.
 */
public interface BuiltInFormats {
    /** Returns the implementation. */
    static BuiltInFormats get() {
        final class Holder {
            static final Optional<BuiltInFormats> FOUND = ServiceLoader.load(
                            BuiltInFormats.class, BuiltInFormats.class.getClassLoader())
                    .findFirst();

            private Holder() {}
        }
        return Holder.FOUND.orElseThrow(() -> new IllegalStateException(
                "the built-in formats are not on the class path: create a format in define(), and run the job with"
                        + " jangada-client, jangada-embedded or jangada-testing"));
    }

    ReadFormat<String> lines(boolean isNumbered);

    ReadFormat<Utf8> utf8(boolean isNumbered);

    <R> ReadFormat<R> tsv(Class<R> record);

    ReadFormat<Utf8> fixedLength(int recordBytes, Optional<Newline> newline);

    /** Returns the format of whole files. {@code D} is {@code Document}, on which this package must not depend. */
    <D> ReadFormat<D> documents();

    WriteFormat<Object> textOutput();

    <T> WriteFormat<T> textOutputBy(MapFunction<? super T, String> name);

    WriteFormat<Object> rawOutput();
}
