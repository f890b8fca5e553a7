package dev.jangada.usercode.loader;

import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipFile;

/**
 * Loads a job's classes and resources from its jars, and JDK packages from the JDK.
 *
 * <p>Of the process's own class path, only the {@code dev.jangada} classes are visible. The framework's libraries and
 * service files are hidden, so they cannot conflict with the job's. The exception is SLF4J: a job that brings no
 * provider for it uses the process's SLF4J, because its lines would otherwise be dropped.
 */
public final class UserClassLoader extends URLClassLoader {
    private static final String FRAMEWORK = "dev.jangada.";

    private static final ClassLoader JDK = ClassLoader.getPlatformClassLoader();

    private static final Set<String> JDK_PACKAGES = jdkPackages();

    static {
        registerAsParallelCapable();
    }

    private final ClassLoader framework;
    /** Temporary files that are deleted when this loader is closed. */
    private final List<Path> copies;

    private final boolean hasLogProvider;
    private final LibraryReads reads;
    private final List<OpenJar> opened = new ArrayList<>();

    private record OpenJar(JarFile file, URL url) {}

    /** Creates a loader that searches the jars in order and takes Jangada's classes from {@code framework}. */
    public UserClassLoader(List<Path> jars, ClassLoader framework) {
        this(jars, List.of(), framework);
    }

    private UserClassLoader(List<Path> jars, List<Path> copies, ClassLoader framework) {
        // No class is loaded from the parent. It is set because ServiceLoader searches the parents for modules, and the
        // system class loader defines some JDK modules, such as jdk.compiler.
        super("job", urls(jars), ClassLoader.getSystemClassLoader());
        this.copies = copies;
        this.framework = framework;
        this.reads = new LibraryReads(jars);
        URL[] urls = getURLs();
        for (int i = 0; i < urls.length; i++) {
            open(jars.get(i), urls[i]);
        }
        // SLF4J 2 and SLF4J 1.7 each ignore the providers of the other.
        boolean isVersion2 = findResource("org/slf4j/spi/SLF4JServiceProvider.class") != null;
        this.hasLogProvider = findResource("org/slf4j/LoggerFactory.class") != null
                && findResource(
                                isVersion2
                                        ? "META-INF/services/org.slf4j.spi.SLF4JServiceProvider"
                                        : "org/slf4j/impl/StaticLoggerBinder.class")
                        != null;
    }

    /**
     * Creates a loader for jars given as bytes. It reads private temporary copies, which cannot be replaced while it is
     * open.
     */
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

    /** Returns whether the class must come from the framework because both sides exchange its instances, or because it
     * needs libraries that the job must not see. */
    public static boolean isShared(String name) {
        return name.startsWith("dev.jangada.api.")
                || name.startsWith("dev.jangada.common.")
                || name.startsWith("dev.jangada.pipe.")
                || name.startsWith("dev.jangada.planner.")
                || name.startsWith("dev.jangada.scripts.")
                || name.startsWith("dev.jangada.sql.")
                || name.startsWith("dev.jangada.tables.")
                || name.startsWith("dev.jangada.usercode.");
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (isShared(name) || isSharedLogging(name)) {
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

    /** Bridges such as {@code org.slf4j.bridge} are not part of the process, and come from the job. */
    private boolean isSharedLogging(String name) {
        return !hasLogProvider
                && name.startsWith("org.slf4j.")
                && framework.getResource(name.replace('.', '/') + ".class") != null;
    }

    private Class<?> findFirst(String name) throws ClassNotFoundException {
        try {
            return findClass(name);
        } catch (ClassNotFoundException e) {
            // A job class often has a main method that refers to the client library.
            return name.startsWith(FRAMEWORK) ? framework.loadClass(name) : JDK.loadClass(name);
        }
    }

    /** Returns what the classes of this loader have read from outside the job. */
    public LibraryReads reads() {
        return reads;
    }

    /** Defines a class as the superclass does, but with the calls that {@link LibraryReads} needs. */
    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String type = name.replace('.', '/');
        try {
            for (OpenJar jar : opened) {
                JarEntry entry = jar.file().getJarEntry(type + ".class");
                if (entry != null) {
                    try (InputStream in = jar.file().getInputStream(entry)) {
                        byte[] bytes = LibraryReads.watched(type, in.readAllBytes());
                        definePackageOf(name, jar);
                        CodeSource source = new CodeSource(jar.url(), entry.getCodeSigners());
                        return defineClass(name, bytes, 0, bytes.length, source);
                    }
                }
            }
        } catch (IOException | IllegalStateException closed) {
            throw new ClassNotFoundException(name, closed);
        }
        return super.findClass(name); // The manifest of a jar may name further ones.
    }

    /** A library may read its version from its package. Without a manifest, the JVM defines the package itself. */
    private void definePackageOf(String type, OpenJar jar) throws IOException {
        String name = type.substring(0, Math.max(0, type.lastIndexOf('.')));
        Manifest manifest = jar.file().getManifest();
        synchronized (opened) {
            if (manifest != null && !name.isEmpty() && getDefinedPackage(name) == null) {
                definePackage(name, manifest, jar.url());
            }
        }
    }

    /** Like the superclass, it skips what it cannot open. */
    private void open(Path jar, URL url) {
        try {
            opened.add(new OpenJar(new JarFile(jar.toFile(), true, ZipFile.OPEN_READ, Runtime.version()), url));
        } catch (IOException e) {
            return;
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
        for (OpenJar jar : opened) {
            jar.file().close();
        }
        for (Path copy : copies) {
            Files.deleteIfExists(copy);
        }
    }
}
