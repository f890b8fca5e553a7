package dev.jangada.storage.support;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Finds Hadoop on this host through its standard environment variables, for HDFS and for Hadoop jobs. A blank variable
 * counts as unset. Immutable.
 */
public final class HadoopInstallation {
    /** The oldest release that Jangada works with. Hadoop 3.0 lacks {@code PathOutputCommitterFactory}. */
    public static final String OLDEST_VERSION = "3.1";

    /** Later versions of Java reject {@code Subject.getSubject}, which Hadoop calls before 3.4.3 (HADOOP-19212). */
    private static final int MAX_JAVA_OF_OLD_HADOOP = 22;

    private static final String FIRST_FOR_ANY_JAVA = "3.4.3";
    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})(?:\\.(\\d{1,4}))?");

    private static final String HOME = "HADOOP_HOME";
    private static final String CLASS_PATH = "HADOOP_CLASSPATH";
    private static final String MAPREDUCE = "org/apache/hadoop/mapred/MapTask.class";
    private static final int COMMAND_SECONDS = 60;

    /** The directories of the jars below {@code share/hadoop}, for an installation without {@code bin/hadoop}. */
    private static final List<String> JAR_DIRECTORIES = List.of("client", "common", "common/lib", "mapreduce");

    /** The environment variables. */
    private final Map<String, String> environment;

    public HadoopInstallation(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * The jars that run Hadoop jobs.
     *
     * @param classPath the absolute paths of the configuration directory and the jars
     * @param version Hadoop's version
     */
    public record MapReduce(List<Path> classPath, String version) {}

    /** Returns whether a variable says where Hadoop is. */
    public boolean isNamed() {
        return home().isPresent() || variable(CLASS_PATH).isPresent();
    }

    /** Returns the directory of Hadoop's native libraries, if there is one. */
    public Optional<Path> nativeLibraries() {
        return home().map(directory -> directory.resolve("lib/native").toAbsolutePath())
                .filter(Files::isDirectory);
    }

    /**
     * Returns the class path of the file system client: the configuration, {@code HADOOP_CLASSPATH} and the client jars
     * below {@code HADOOP_HOME}. It runs no command, because each executor that uses HDFS calls it.
     */
    public List<Path> clientClassPath() throws IOException {
        List<String> entries = namedEntries();
        home().ifPresent(directory -> entries.add(directory + "/share/hadoop/client/*"));
        List<Path> classPath = expand(entries);
        String version = version(classPath).orElse(FIRST_FOR_ANY_JAVA);
        requireSupported(version);
        int java = Runtime.version().feature();
        if (java > newestJava(version)) {
            throw new IOException("Hadoop " + version + " does not run on Java " + java + ": set " + HOME
                    + " or " + CLASS_PATH + " to the client jars of Hadoop " + FIRST_FOR_ANY_JAVA
                    + " or later, which also work with older servers");
        }
        return classPath;
    }

    /** Returns the newest major version of Java on which a version of Hadoop runs, or {@link Integer#MAX_VALUE}. */
    public static int newestJava(String version) {
        return isBefore(version, FIRST_FOR_ANY_JAVA) ? MAX_JAVA_OF_OLD_HADOOP : Integer.MAX_VALUE;
    }

    private static void requireSupported(String version) throws IOException {
        if (isBefore(version, OLDEST_VERSION)) {
            throw new IOException("Hadoop " + version + " is too old: set " + HOME + " to Hadoop " + OLDEST_VERSION
                    + " or later, which also runs programs that were compiled for earlier releases");
        }
    }

    private static boolean isBefore(String version, String other) {
        return Arrays.compare(numbers(version), numbers(other)) < 0;
    }

    /** A version of an unknown form counts as recent, because a vendor may have its own. */
    private static int[] numbers(String version) {
        Matcher parts = VERSION.matcher(version);
        if (!parts.lookingAt()) {
            return numbers(FIRST_FOR_ANY_JAVA);
        }
        return Stream.of(parts.group(1), parts.group(2), parts.group(3))
                .mapToInt(part -> part == null ? 0 : Integer.parseInt(part))
                .toArray();
    }

    /**
     * Finds MapReduce. It uses {@code HADOOP_CLASSPATH} if that has Hadoop's classes, otherwise the output of {@code
     * hadoop classpath}, and otherwise the jars below {@code HADOOP_HOME}.
     *
     * @throws IOException if there is no usable installation; the message says what to do
     */
    public MapReduce mapReduce() throws IOException {
        List<String> entries = namedEntries();
        Optional<String> version = version(expand(entries));
        if (version.isEmpty()) {
            Optional<Path> command = command();
            if (command.isPresent()) {
                entries.addAll(0, split(askClassPath(command.get())));
            } else if (home().isPresent()) {
                JAR_DIRECTORIES.forEach(directory -> entries.add(home().get() + "/share/hadoop/" + directory + "/*"));
            }
            version = version(expand(entries));
        }
        if (version.isEmpty()) {
            throw new IOException("no Hadoop installation was found: put the command hadoop on the PATH, set " + HOME
                    + ", or set " + CLASS_PATH + " to the output of \"hadoop classpath\"");
        }
        requireSupported(version.get());
        return new MapReduce(expand(entries), version.get());
    }

    /** Returns the directory of the site files, if the environment names one. */
    public Optional<String> configuration() {
        return variable("HADOOP_CONF_DIR").or(() -> home().map(directory -> directory + "/etc/hadoop"));
    }

    private List<String> namedEntries() {
        List<String> entries = new ArrayList<>();
        configuration().ifPresent(entries::add);
        entries.addAll(split(environment.getOrDefault(CLASS_PATH, "")));
        return entries;
    }

    private Optional<Path> home() {
        return variable(HOME).map(Path::of);
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    private static List<String> split(String path) {
        return Stream.of(path.split(File.pathSeparator, -1))
                .filter(entry -> !entry.isBlank())
                .toList();
    }

    private Optional<Path> command() {
        return home()
                .map(directory -> List.of(directory + "/bin"))
                .orElseGet(() -> split(environment.getOrDefault("PATH", "")))
                .stream()
                .map(directory -> Path.of(directory, "hadoop"))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    private static String askClassPath(Path command) throws IOException {
        Path answer = Files.createTempFile("jangada-classpath-", "");
        try {
            ProcessBuilder builder = new ProcessBuilder(command.toString(), "classpath")
                    .redirectErrorStream(true)
                    .redirectOutput(answer.toFile());
            builder.environment().putIfAbsent("JAVA_HOME", System.getProperty("java.home"));
            Process process = builder.start();
            boolean hasEnded = process.waitFor(COMMAND_SECONDS, TimeUnit.SECONDS);
            process.destroyForcibly();
            String output = new String(Files.readAllBytes(answer), StandardCharsets.UTF_8).strip();
            if (!hasEnded || process.exitValue() != 0) {
                throw new IOException(
                        "\"" + command + " classpath\" has failed; fix it, or set " + CLASS_PATH + ": " + output);
            }
            return output.substring(output.lastIndexOf('\n') + 1); // Warnings come first.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + command, e);
        } finally {
            Files.deleteIfExists(answer);
        }
    }

    /** Replaces {@code DIRECTORY/*} with its jars, except Hadoop's test cluster, which has conflicting classes. */
    private static List<Path> expand(List<String> entries) throws IOException {
        List<Path> paths = new ArrayList<>();
        for (String entry : entries) {
            Path path = Path.of(entry.replaceFirst("(^|/)\\*$", "$1")).toAbsolutePath();
            if (!entry.endsWith("*")) {
                paths.add(path);
            } else if (Files.isDirectory(path)) {
                try (Stream<Path> files = Files.list(path)) {
                    files.filter(file -> String.valueOf(file.getFileName()).matches("(?!.*minicluster).*\\.jar"))
                            .sorted()
                            .forEach(paths::add);
                }
            }
        }
        return paths.stream().distinct().filter(Files::exists).toList();
    }

    /** Returns Hadoop's version, or empty if the class path lacks MapReduce. */
    private static Optional<String> version(List<Path> classPath) throws IOException {
        Properties info = new Properties();
        boolean hasMapReduce = false;
        for (Path jar : classPath) {
            if (!String.valueOf(jar.getFileName()).endsWith(".jar") || (hasMapReduce && !info.isEmpty())) {
                continue;
            }
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                hasMapReduce |= zip.getEntry(MAPREDUCE) != null;
                ZipEntry entry = zip.getEntry("common-version-info.properties");
                if (entry != null && info.isEmpty()) {
                    info.load(zip.getInputStream(entry));
                }
            } catch (ZipException e) {
                // Java skips a damaged jar too.
            }
        }
        return Optional.ofNullable(hasMapReduce ? info.getProperty("version") : null);
    }
}
