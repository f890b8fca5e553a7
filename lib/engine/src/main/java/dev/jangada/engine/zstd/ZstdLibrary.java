package dev.jangada.engine.zstd;

import dev.jangada.usercode.loader.PrivateJar;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import org.jspecify.annotations.Nullable;

/**
 * Calls zstd-jni, which cannot be relocated because JNI binds its native code to the names of its classes. The
 * published embedded cluster contains its jar as a resource, which gets a class loader of its own. Everywhere else it
 * is on the class path. The lock of this class guards the loader.
 */
public final class ZstdLibrary {
    private static @Nullable ClassLoader loader;

    private ZstdLibrary() {}

    /** Returns a stream that decompresses {@code in}. Throws {@link LinkageError} if the native code does not load. */
    public static InputStream decompress(InputStream in) throws IOException {
        try {
            return (InputStream) load("ZstdInputStreamNoFinalizer")
                    .getConstructor(InputStream.class)
                    .newInstance(in);
        } catch (ReflectiveOperationException e) {
            throw unwrap(e);
        }
    }

    /** Returns a stream that compresses into {@code out}, with a checksum. */
    public static OutputStream compress(OutputStream out, int level) throws IOException {
        try {
            Class<?> type = load("ZstdOutputStreamNoFinalizer");
            Object stream = type.getConstructor(OutputStream.class, int.class).newInstance(out, level);
            return (OutputStream) type.getMethod("setChecksum", boolean.class).invoke(stream, true);
        } catch (ReflectiveOperationException e) {
            throw unwrap(e);
        }
    }

    /** Returns whether decompression failed because the window of a frame needs too much memory. */
    public static boolean isWindowTooLarge(Exception failure) {
        try {
            return failure.getClass().getSimpleName().equals("ZstdIOException")
                    && failure.getClass()
                            .getMethod("getErrorCode")
                            .invoke(failure)
                            .equals(load("Zstd")
                                    .getMethod("errFrameParameterWindowTooLarge")
                                    .invoke(null));
        } catch (ReflectiveOperationException | IOException e) {
            throw new LinkageError("zstd-jni has no error codes", e);
        }
    }

    private static IOException unwrap(ReflectiveOperationException failure) {
        if (failure instanceof InvocationTargetException && failure.getCause() instanceof IOException io) {
            return io;
        }
        throw new LinkageError(String.valueOf(failure.getCause() == null ? failure : failure.getCause()), failure);
    }

    private static synchronized Class<?> load(String simpleName) throws IOException, ClassNotFoundException {
        if (loader == null) {
            try (InputStream jar = ZstdLibrary.class.getResourceAsStream("zstd-jni.jar")) {
                loader = jar == null ? ZstdLibrary.class.getClassLoader() : PrivateJar.open("zstd", jar);
            }
        }
        return loader.loadClass("com.github.luben.zstd." + simpleName);
    }
}
