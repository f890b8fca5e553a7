package dev.jangada.api.format;

import dev.jangada.api.annotation.Experimental;

/**
 * Says what happens to the bad records that a {@link ReadFormat} leaves out. The framework reads the same files a
 * second time with {@code source}, writes its records to the named output, and counts them in the counter
 * {@code rejected.NAME}.
 *
 * @param <B> the class that describes a bad record
 * @param name the name of the output
 * @param source returns one record for each record that the main format leaves out
 * @param sink writes these records
 * @param limit the job fails if there are more of them; {@link Long#MAX_VALUE} for no limit
 */
@Experimental
public record RejectOutput<B>(String name, ReadFormat<B> source, WriteFormat<? super B> sink, long limit) {
    /** The limit of a reader that sets none. */
    public static final long DEFAULT_LIMIT = 1_000;

    /**
     * Creates an output with the {@link #DEFAULT_LIMIT}.
     *
     * @param name the name of the output
     * @param source returns one record for each record that the main format leaves out
     * @param sink writes these records
     */
    public RejectOutput(String name, ReadFormat<B> source, WriteFormat<? super B> sink) {
        this(name, source, sink, DEFAULT_LIMIT);
    }
}
