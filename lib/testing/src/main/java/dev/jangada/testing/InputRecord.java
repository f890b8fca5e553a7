package dev.jangada.testing;

import dev.jangada.api.Document;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.text.Utf8;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * One record of an input, held in memory until a simulated task processes it.
 *
 * @param location the file and position of the record
 * @param value returns the record, or throws the exception with which the format rejected it
 * @param isView whether the record is a {@link Utf8} or a {@link Document} that must expire after it is processed
 */
record InputRecord(InputLocation location, Supplier<Object> value, boolean isView) {

    /** The number of poison bytes on each side of a view. Code that ignores the view's offset reads them. */
    private static final int PADDING = 3;

    /**
     * Gives the record to the job's functions. A view gets a buffer of its own, which is poisoned when the view
     * expires.
     */
    Lease lease(byte poison) {
        if (!isView) {
            return new Lease(value, () -> {});
        }
        Object original = value.get();
        Utf8 bytes = original instanceof Document document ? document.content() : (Utf8) original;
        byte[] buffer = new byte[bytes.length() + 2 * PADDING];
        Arrays.fill(buffer, poison);
        System.arraycopy(bytes.bytes(), bytes.offset(), buffer, PADDING, bytes.length());
        Utf8 view = Utf8.wrap(buffer, PADDING, bytes.length());
        Object record = original instanceof Document document ? new Document(document.name(), view) : view;
        return new Lease(() -> record, () -> {
            EngineAccess.expire(view);
            Arrays.fill(buffer, poison);
        });
    }

    /**
     * Access to a record until {@link #close()}.
     *
     * @param record returns the record
     * @param expire invalidates the record if it is a view
     */
    record Lease(Supplier<Object> record, Runnable expire) implements AutoCloseable {
        @Override
        public void close() {
            expire.run();
        }
    }
}
