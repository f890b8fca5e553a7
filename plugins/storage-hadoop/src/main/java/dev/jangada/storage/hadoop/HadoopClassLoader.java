package dev.jangada.storage.hadoop;

import java.net.URL;
import java.net.URLClassLoader;

/**
 * Loads a Hadoop client and what adapts it, and shares nothing with this program but the JDK and its log: an installation brings other
 * versions of the libraries that we use.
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
