package dev.jangada.integration.hadoop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.UserShell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the commands of a Hadoop user in a directory. A script can use the command {@code hadoop}, which stands in for
 * that of an installation, and the variables {@code EXAMPLES_JAR}, {@code TESTS_JAR}, {@code STREAMING_JAR} and
 * {@code PROGRAMS_JAR}.
 */
final class HadoopShell {
    private static final String HOME = System.getenv("HADOOP_HOME");
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin");
    private static final String JARS = Stream.of("client", "common/lib", "tools/lib")
            .map(part -> HOME + "/share/hadoop/" + part + "/*")
            .collect(Collectors.joining(":"));

    private static final String PROLOGUE = """
            export HADOOP_CONF_DIR=$PWD/conf
            EXAMPLES_JAR='%1$s/programs/hadoop-mapreduce-examples.jar'
            TESTS_JAR='%1$s/programs/hadoop-mapreduce-client-jobclient-tests.jar'
            STREAMING_JAR=$(echo '%1$s'/share/hadoop/tools/lib/hadoop-streaming-*.jar)
            PROGRAMS_JAR='%4$s/programs.jar' LIBRARY_JAR='%4$s/library.jar'
            hadoop() {
              case $1 in jar) main=util.RunJar ;; fs) main=fs.FsShell ;; job) main=mapred.JobClient ;; *) main=${1#org.apache.hadoop.} ;; esac
              shift
              '%2$s/java' ${JANGADA_JAVA_OPTS:-} -XX:+UseSerialGC -cp "conf:%3$s:${HADOOP_CLASSPATH:-}" "org.apache.hadoop.$main" "$@"
            }
            """;

    private static final Path BUILT =
            Path.of("target/hadoop-programs-" + ProcessHandle.current().pid()).toAbsolutePath();

    /** The build's options for short-lived JVMs. */
    static final String FAST_START = System.getenv().getOrDefault("JANGADA_JAVA_OPTS", "");

    private final UserShell shell;
    private final Map<String, String> settings = new TreeMap<>();

    HadoopShell(Path directory) throws IOException {
        shell = new UserShell(Files.createDirectories(directory));
        set("hadoop.tmp.dir", directory + "/hadoop-tmp");
        set("mapreduce.jobtracker.staging.root.dir", directory + "/hadoop-tmp/staging");
        set("mapreduce.client.completion.pollinterval", "100");
        set("mapreduce.client.progressmonitor.pollinterval", "100");
        set("test.build.data", directory + "/benchmark");
    }

    /** Compiles the programs in {@code src/test/resources/hadoop} against Hadoop alone, as their authors would. */
    static synchronized void buildPrograms() {
        for (String name : Files.exists(BUILT) ? new String[0] : new String[] {"library", "programs"}) {
            String classes = BUILT.resolve(name).toString();
            String sources = "src/test/resources/hadoop/" + name;
            ExternalCommand.succeed(
                    "bash",
                    "-c",
                    "'%s/javac' -nowarn -proc:none -cp '%s:%s/library' -d '%s' %s/*.java"
                            .formatted(JAVA, JARS, BUILT, classes, sources));
            ExternalCommand.succeed(JAVA + "/jar", "-cf", classes + ".jar", "-C", classes, ".");
        }
    }

    /** Adds a setting to {@code core-site.xml} and {@code mapred-site.xml}. */
    HadoopShell set(String name, String value) throws IOException {
        settings.put(name, value);
        String xml = settings.entrySet().stream()
                .map(each ->
                        "<property><name>" + each.getKey() + "</name><value>" + each.getValue() + "</value></property>")
                .collect(Collectors.joining("\n", "<configuration>\n", "\n</configuration>\n"));
        shell.write("conf/core-site.xml", xml);
        shell.write("conf/mapred-site.xml", xml);
        return this;
    }

    /** Makes task JVMs start faster. Each attempt has its own JVM, and most do little more than load Hadoop. */
    HadoopShell withFastTasks() throws IOException {
        return FAST_START.isEmpty() ? this : set("mapred.child.java.opts", FAST_START);
    }

    Path directory() {
        return shell.directory();
    }

    UserShell files() {
        return shell;
    }

    private static String withPrologue(String script) {
        return PROLOGUE.formatted(HOME, JAVA, JARS, BUILT) + script;
    }

    String succeed(String script) {
        return shell.succeed(withPrologue(script));
    }

    String fail(String script) {
        return shell.fail(withPrologue(script));
    }

    /** Starts a script, which prints to the file {@code log}. */
    Process start(String script) throws IOException {
        return shell.start(withPrologue(script));
    }

    /** Returns all files below a directory except Hadoop's checksum files, with one character for each byte. */
    Map<String, String> tree(String name) throws IOException {
        Path root = directory().resolve(name);
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                if (!file.toString().endsWith(".crc")) {
                    files.put(root.relativize(file).toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
                }
            }
        }
        return files;
    }

    void assertNoStagingIsLeft() throws IOException {
        try (Stream<Path> all = Files.walk(directory())) {
            assertThat(all.map(Path::toString))
                    .noneMatch(path -> path.contains(".jangada-") || path.endsWith("/_temporary"));
        }
    }
}
