package dev.jangada.planner.loader;

import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Loads the classes and resources of a job as a plain class path does: packages of the JDK from the JDK, the rest from its jars.
 * Of everything else that the process
 * has on its class path only classes of the framework are visible: neither libraries nor service files of ours reach a job.
 */
public final class UserClassLoader extends URLClassLoader {
    private static final String FRAMEWORK = "dev.jangada.";

    private static final ClassLoader JDK = ClassLoader.getPlatformClassLoader();

    private static final Set<String> JDK_PACKAGES = jdkPackages();

    static {
        registerAsParallelCapable();
    }

    private final ClassLoader framework;
    /** Files that go with this loader. */
    private final List<Path> copies;

    /** Loads from these jars, in this order; classes of the framework come from a loader that has them. */
    public UserClassLoader(List<Path> jars, ClassLoader framework) {
        this(jars, List.of(), framework);
    }

    private UserClassLoader(List<Path> jars, List<Path> copies, ClassLoader framework) {
        // Nothing is loaded from the parent. ServiceLoader looks along the parents for modules, and the system class
        // loader
        // has some of the JDK's, such as jdk.random in Java 17.
        super("job", urls(jars), ClassLoader.getSystemClassLoader());
        this.copies = copies;
        this.framework = framework;
    }

    /** Loads from jars given as bytes, kept in temporary files until this is closed: nobody replaces them meanwhile. */
    public static UserClassLoader ofCopies(Collection<byte[]> jars, ClassLoader framework) throws IOException {
        Path directory = Files.createTempDirectory("jangada-classes-");
        List<Path> files = new ArrayList<>();
        for (byte[] jar : jars) {
            files.add(Files.write(directory.resolve(files.size() + ".jar"), jar));
        }
        List<Path> copies = new ArrayList<>(files);
        copies.add(directory);
        return new UserClassLoader(files, copies, framework);
    }

    private static Set<String> jdkPackages() {
        Set<String> packages = new HashSet<>();
        for (Module module : ModuleLayer.boot().modules()) {
            if (module.getName().startsWith("java.") || module.getName().startsWith("jdk.")) {
                packages.addAll(module.getPackages());
            }
        }
        return packages;
    }

    private static URL[] urls(List<Path> jars) {
        URL[] urls = new URL[jars.size()];
        for (int i = 0; i < urls.length; i++) {
            try {
                urls[i] = jars.get(i).toUri().toURL();
            } catch (MalformedURLException e) {
                throw new IllegalArgumentException("not a path that has a URL: " + jars.get(i), e);
            }
        }
        return urls;
    }

    /** What both sides exchange objects of always comes from us. */
    private static boolean isShared(String name) {
        return name.startsWith("dev.jangada.api.") || name.startsWith("dev.jangada.planner.");
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (isShared(name)) {
            return framework.loadClass(name);
        }
        if (JDK_PACKAGES.contains(name.substring(0, Math.max(0, name.lastIndexOf('.'))))) {
            return JDK.loadClass(name);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded == null) {
                loaded = findFirst(name);
            }
            if (resolve) {
                resolveClass(loaded);
            }
            return loaded;
        }
    }

    private Class<?> findFirst(String name) throws ClassNotFoundException {
        try {
            return findClass(name);
        } catch (ClassNotFoundException e) {
            // A job's class often has a main method, which names the client that submits it.
            return name.startsWith(FRAMEWORK) ? framework.loadClass(name) : JDK.loadClass(name);
        }
    }

    @Override
    public URL getResource(String name) {
        URL own = findResource(name);
        return own == null ? JDK.getResource(name) : own;
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> all = new ArrayList<>(Collections.list(findResources(name)));
        all.addAll(Collections.list(JDK.getResources(name)));
        return Collections.enumeration(all);
    }

    @Override
    public void close() throws IOException {
        super.close();
        for (Path copy : copies) {
            Files.deleteIfExists(copy);
        }
    }
}
