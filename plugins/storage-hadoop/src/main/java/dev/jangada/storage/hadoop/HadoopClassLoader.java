package dev.jangada.storage.hadoop;

import java.net.URL;
import java.net.URLClassLoader;

/**
 * Loads the Hadoop client and its adapter in isolation. Only the JDK and SLF4J are shared with Jangada, because a
 * Hadoop installation has different versions of the libraries that Jangada uses.
 */
final class HadoopClassLoader extends URLClassLoader {

    private static final String LOG = "org.slf4j.";

    static {
        registerAsParallelCapable();
    }

    HadoopClassLoader(URL[] urls) {
        super("hadoop", urls, ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith(LOG)
                ? HadoopClassLoader.class.getClassLoader().loadClass(name)
                : super.loadClass(name, resolve);
    }
}
