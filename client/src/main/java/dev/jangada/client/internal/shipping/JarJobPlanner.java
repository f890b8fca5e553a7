package dev.jangada.client.internal.shipping;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.common.ShellWords;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.usercode.loader.ClassLoaderHandoff;
import dev.jangada.usercode.loader.UserClassLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Plans a job whose class is in a jar. It loads the class as a worker would, and turns loading errors into messages for
 * the user.
 */
final class JarJobPlanner {
    private static final Pattern CLASS_FILE_VERSION = Pattern.compile("class file version (\\d+)");
    private static final int CLASS_FILE_VERSION_OF_JAVA_0 = 44;
    private static final int SUGGESTIONS = 3;
    private static final String BOOT_CLASSES = "BOOT-INF/classes/";
    private static final String WAR_CLASSES = "WEB-INF/classes/";
    private static final ClassLoader PARENT_LOADER = JarJobPlanner.class.getClassLoader();

    private static final ClassLoaderCache LOADERS = new ClassLoaderCache();

    private JarJobPlanner() {}

    /**
     * Plans a job for a remote cluster. Class loaders are reused for identical jars, because some classes, such as
     * those that register a URL handler, cannot be initialized twice in a JVM.
     *
     * @param jar the jar that contains the job's class
     * @param planner plans the loaded class
     * @param artifacts the jar and the job's libraries by digest, in class path order
     */
    static PhysicalStep plan(
            Path jar, JobSettings job, Function<Class<?>, PhysicalStep> planner, Map<String, byte[]> artifacts) {
        return plan(jar, job.definition(), () -> {
            List<Path> jars = new ArrayList<>(List.of(jar));
            jars.addAll(job.libraries());
            return LOADERS.use(
                    List.copyOf(artifacts.keySet()),
                    () -> new UserClassLoader(jars, PARENT_LOADER),
                    loader -> planner.apply(loader.loadClass(job.definition())));
        });
    }

    /** Plans a job for an embedded cluster, and hands the class loader over to the worker in this JVM. */
    static PhysicalStep planHere(
            Path jar, JobSettings job, Function<Class<?>, PhysicalStep> planner, Map<String, byte[]> artifacts) {
        return plan(jar, job.definition(), () -> {
            UserClassLoader loader = UserClassLoader.ofCopies(artifacts.values(), PARENT_LOADER);
            boolean isHandedOver = false;
            try {
                PhysicalStep plan = planner.apply(loader.loadClass(job.definition()));
                ClassLoaderHandoff.offer(List.copyOf(artifacts.keySet()), loader);
                isHandedOver = true;
                return plan;
            } finally {
                if (!isHandedOver) {
                    loader.close();
                }
            }
        });
    }

    /** Loads the job's class and plans the job. */
    private interface PlanAction {
        PhysicalStep plan() throws IOException, ClassNotFoundException;
    }

    private static PhysicalStep plan(Path jar, String className, PlanAction action) {
        checkContainsClass(jar, className);
        try {
            return action.plan();
        } catch (UnsupportedClassVersionError e) {
            throw tooNew(jar, className, e);
        } catch (ClassNotFoundException e) {
            throw new JobDefinitionException(jar + " has no class " + className, e);
        } catch (LinkageError | SecurityException e) {
            throw new JobDefinitionException(
                    "class " + className + " in " + jar + " cannot be loaded: " + e.getMessage(), e);
        } catch (JobDefinitionException e) {
            if (e.getCause() instanceof UnsupportedClassVersionError cause) {
                throw tooNew(jar, className, cause);
            }
            throw e;
        } catch (IOException e) {
            throw new JobDefinitionException("cannot load classes from the jar " + jar + ": " + e.getMessage(), e);
        }
    }

    private static void checkContainsClass(Path jar, String className) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            String entry = className.replace('.', '/') + ".class";
            if (zip.getEntry(entry) == null || entry.startsWith(BOOT_CLASSES) || entry.startsWith(WAR_CLASSES)) {
                checkLayout(jar, zip, entry);
                throw new JobDefinitionException(jar + " has no class " + className + suggestion(zip, className));
            }
        } catch (ZipException e) {
            throw new JobDefinitionException(jar + " is not a jar file: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new JobDefinitionException("cannot read the jar " + jar + ": " + e.getMessage(), e);
        }
    }

    /** Rejects an archive that keeps its classes in a subdirectory, where a class loader does not find them. */
    private static void checkLayout(Path jar, ZipFile zip, String entry) {
        List<String> names = zip.stream().map(ZipEntry::getName).toList();
        if (names.stream().anyMatch(name -> name.startsWith(BOOT_CLASSES))) {
            throw new JobDefinitionException(
                    jar + " is a Spring Boot executable jar, whose classes only its own launcher can"
                            + " load: use the plain jar of the same build (NAME.jar.original with Maven,"
                            + " NAME-plain.jar with Gradle)"
                            + " and add its libraries with --library, or build one jar with the Shade or"
                            + " Shadow plugin");
        }
        for (String name : names) {
            boolean isBelow = name.endsWith("/classes/" + entry);
            if (isBelow || name.startsWith(WAR_CLASSES)) {
                String directory = isBelow ? name.substring(0, name.length() - entry.length()) : WAR_CLASSES;
                throw new JobDefinitionException(jar + " has its classes under " + directory
                        + ", where a class path does not find them: pack the contents of that directory, with"
                        + " jar --create"
                        + " --file job.jar -C " + ShellWords.quote(directory) + " .");
            }
        }
    }

    /**
     * Suggests classes with the same simple name. Usually the package or the {@code $} of a nested class is missing.
     */
    private static String suggestion(ZipFile zip, String className) {
        String simpleName = className.substring(className.lastIndexOf('.') + 1);
        String similar = zip.stream()
                .map(ZipEntry::getName)
                .filter(name -> ("/" + name).endsWith("/" + simpleName + ".class")
                        || name.endsWith("$" + simpleName + ".class"))
                .limit(SUGGESTIONS)
                .map(name ->
                        name.substring(0, name.length() - ".class".length()).replace('/', '.'))
                .collect(Collectors.joining(", "));
        return similar.isEmpty() ? ": name the class with its package" : "; did you mean " + similar + "?";
    }

    private static JobDefinitionException tooNew(Path jar, String className, UnsupportedClassVersionError error) {
        Matcher version = CLASS_FILE_VERSION.matcher(String.valueOf(error.getMessage()));
        String newer = version.find()
                ? "Java " + (Integer.parseInt(version.group(1)) - CLASS_FILE_VERSION_OF_JAVA_0)
                : "a newer Java";
        return new JobDefinitionException(
                "class " + className + " in " + jar + " was compiled for " + newer + ", and this is Java "
                        + Runtime.version().feature() + ": compile it with --release "
                        + Runtime.version().feature() + ", or run Jangada on a newer JDK (JAVA_HOME)",
                error);
    }
}
