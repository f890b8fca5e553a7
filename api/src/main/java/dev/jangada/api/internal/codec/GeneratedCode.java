package dev.jangada.api.internal.codec;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One operation on the records of one class, which the JIT compiler can inline. Thread-safe.
 *
 * <p>The compiler inlines a method handle only if it is a constant. Each operation therefore gets its own copy of the
 * class {@link ConstantHandle}, which holds the handle in a static final field.
 */
public interface GeneratedCode {
    /** Runs the operation. {@link RecordAccess} says what the parameters and the result of each are. */
    Object call(Object first, @Nullable Object second, int row);

    /** Defines a class for a handle that takes two objects and an {@code int}, and returns an object. */
    static GeneratedCode of(MethodHandle handle) {
        MethodHandle exact = handle.asType(MethodType.methodType(Object.class, Object.class, Object.class, int.class));
        try (InputStream code =
                Objects.requireNonNull(GeneratedCode.class.getResourceAsStream("ConstantHandle.class"))) {
            Class<?> copy = MethodHandles.lookup()
                    .defineHiddenClassWithClassData(code.readAllBytes(), exact, true)
                    .lookupClass();
            return (GeneratedCode) copy.getDeclaredConstructor().newInstance();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot generate the code for a record class", e);
        }
    }
}
