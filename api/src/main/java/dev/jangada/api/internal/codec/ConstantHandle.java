package dev.jangada.api.internal.codec;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import org.jspecify.annotations.Nullable;

/**
 * The template from which {@link GeneratedCode#of} defines hidden classes. The template itself is never initialized.
 */
final class ConstantHandle implements GeneratedCode {
    private static final MethodHandle HANDLE = handle();

    private static MethodHandle handle() {
        try {
            return MethodHandles.classData(MethodHandles.lookup(), "_", MethodHandle.class);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Object call(Object first, @Nullable Object second, int row) {
        try {
            return (Object) HANDLE.invokeExact(first, second, row);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalArgumentException("the constructor or an accessor of a record failed: " + e, e);
        }
    }
}
