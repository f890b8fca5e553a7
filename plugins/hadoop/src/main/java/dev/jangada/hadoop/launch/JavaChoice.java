package dev.jangada.hadoop.launch;

import dev.jangada.storage.support.HadoopInstallation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses a Java that can run both this plugin and a given version of Hadoop. */
final class JavaChoice {
    private static final String VARIABLE = "HADOOP_JAVA_HOME";
    private static final int MIN_JAVA = 17;
    private static final Pattern RELEASE = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,4})");

    private JavaChoice() {}

    /** Returns {@code HADOOP_JAVA_HOME} if it is set. Otherwise it prefers this JVM's Java to other installed ones. */
    static Path forHadoop(String version, Map<String, String> environment) throws IOException {
        int newest = HadoopInstallation.newestJava(version);
        boolean isOld = newest < Integer.MAX_VALUE;
        String chosen = environment.getOrDefault(VARIABLE, "");
        for (Path home : chosen.isBlank() ? installed(environment) : List.of(Path.of(chosen))) {
            int feature = feature(home);
            if (feature >= MIN_JAVA && feature <= newest) {
                return home.toAbsolutePath();
            }
        }
        throw new IOException("Hadoop " + version + " needs Java " + MIN_JAVA + (isOld ? " to " + newest : " or newer")
                + " here: install one, and set " + VARIABLE + " to its directory");
    }

    private static List<Path> installed(Map<String, String> environment) {
        List<Path> homes = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"))));
        Optional.ofNullable(environment.get("JAVA_HOME")).map(Path::of).ifPresent(homes::add);
        Optional.ofNullable(new File("/usr/lib/jvm").listFiles())
                .ifPresent(found -> Stream.of(found).sorted().map(File::toPath).forEach(homes::add));
        return homes;
    }

    /** Returns the major version of a Java installation, or 0 if the directory is none. */
    private static int feature(Path home) {
        try {
            Matcher release = RELEASE.matcher(Files.readString(home.resolve("release")));
            return release.find() && Files.isExecutable(home.resolve("bin/java"))
                    ? Integer.parseInt(release.group(1))
                    : 0;
        } catch (IOException e) {
            return 0;
        }
    }

    /** Returns the options that let libraries written for Java 8 use reflection and native code as they did there. */
    static List<String> compatibilityOptions(Path home) {
        List<String> options = new ArrayList<>();
        for (String name :
                List.of("io", "lang", "lang.reflect", "math", "net", "nio", "text", "util", "util.concurrent")) {
            options.add("--add-opens=java.base/java." + name + "=ALL-UNNAMED");
        }
        options.add("--add-opens=java.base/sun.nio.ch=ALL-UNNAMED");
        if (feature(home) >= 24) {
            options.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED"));
        }
        return options;
    }
}
