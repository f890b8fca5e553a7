package dev.jangada.usercode.loader;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;

/** Loads a library that neither the application nor a job can see. Stateless. */
public final class PrivateJar {
    private PrivateJar() {}

    /** Returns a loader for the classes of a jar and of the JDK. Its temporary copy is deleted when the JVM exits. */
    public static ClassLoader open(String name, InputStream jar) throws IOException {
        Path copy = Files.createTempFile("jangada-" + name, ".jar");
        copy.toFile().deleteOnExit();
        try (OutputStream out = Files.newOutputStream(copy)) {
            jar.transferTo(out);
        }
        return new URLClassLoader(name, new URL[] {copy.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
    }
}
