package dev.jangada.usercode.loader;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Predicate;

/**
 * Defines some classes of another loader a second time, so that they get new static fields. All other classes, and all
 * resources, come from that loader. Thread-safe.
 */
public final class ReloadingClassLoader extends ClassLoader {
    private final Predicate<String> isReloaded;

    /** Creates a loader. {@code isReloaded} gets names such as {@code com/acme/Job}. */
    public ReloadingClassLoader(ClassLoader original, Predicate<String> isReloaded) {
        super("job", original);
        this.isReloaded = isReloaded;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Class<?> known = findLoadedClass(name);
        if (known != null) {
            return known;
        }
        Class<?> original = getParent().loadClass(name);
        String path = name.replace('.', '/');
        if (original.getClassLoader() == null || !isReloaded.test(path)) {
            return original;
        }
        try (InputStream file = getParent().getResourceAsStream(path + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name + " has no class file");
            }
            byte[] bytes = file.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length, original.getProtectionDomain());
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
