package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;

/**
 * The template from which {@link RecordAccess#of} defines one hidden class per record class. The template itself is
 * never initialized.
 */
final class RecordHandles implements RecordAccess {
    private static final Handles HANDLES = handles();
    private static final MethodHandle ENCODE = HANDLES.encode();
    private static final MethodHandle DECODE = HANDLES.decode();
    private static final MethodHandle READ = HANDLES.read();
    private static final MethodHandle CONSTRUCT = HANDLES.construct();

    private static Handles handles() {
        try {
            return MethodHandles.classData(MethodHandles.lookup(), "_", Handles.class);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void encode(Object record, ByteSink out) {
        try {
            ENCODE.invokeExact(record, out);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    @Override
    public Object decode(FieldReader in) {
        try {
            return (Object) DECODE.invokeExact(in);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    @Override
    public Object read(ColumnReader line) {
        try {
            return (Object) READ.invokeExact(line);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    @Override
    public Object construct(Object[] values) {
        try {
            return (Object) CONSTRUCT.invokeExact(values);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    private static RuntimeException unchecked(Throwable thrown) {
        if (thrown instanceof RuntimeException exception) {
            return exception;
        } else if (thrown instanceof Error error) {
            throw error;
        }
        return new IllegalArgumentException("the constructor or an accessor of a record failed: " + thrown, thrown);
    }
}
