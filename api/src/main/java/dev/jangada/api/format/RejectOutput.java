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
 */
@Experimental
public record RejectOutput<B>(String name, ReadFormat<B> source, WriteFormat<? super B> sink) {}
