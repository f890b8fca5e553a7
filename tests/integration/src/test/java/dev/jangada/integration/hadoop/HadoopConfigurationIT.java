package dev.jangada.integration.hadoop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a task sees the configuration that its driver wrote. */
@Tag("processes")
class HadoopConfigurationIT {
    /** The settings that Hadoop changes too: its client for the first three, and YARN's task JVM for the last. */
    private static final List<String> SET_BY_HADOOP = List.of(
            "hadoop.http.filter.initializers",
            "mapreduce.job.jar",
            "mapreduce.job.maps",
            "mapreduce.cluster.local.dir");

    /** The client adds the files of the command line to these lists. */
    private static final List<String> CACHE = List.of("mapreduce.job.cache.files", "mapreduce.job.cache.archives");

    @TempDir
    private Path directory;

    private HadoopShell shell;

    @BeforeEach
    void writeInput() throws IOException {
        HadoopShell.buildPrograms();
        shell = new HadoopShell(directory).withFastTasks();
        shell.succeed("echo a > in; echo b > side; tar -czf a.tgz side; cp a.tgz b.tgz");
    }

    @Test
    void withTheShadedJars() throws IOException {
        compareSettings("");
    }

    @Test
    @LongForm
    void withTheUnshadedJars() throws IOException {
        String home = System.getProperty("maven.home", "");
        shell.succeed(
                "'%s' -B -q -f '%s' dependency:copy-dependencies -DoutputDirectory=$PWD/hadoop/share/hadoop/common/lib"
                        .formatted(
                                home.isEmpty() ? "mvn" : home + "/bin/mvn",
                                Path.of("src/test/resources/hadoop/unshaded/pom.xml")
                                        .toAbsolutePath()));
        compareSettings("HADOOP_HOME=$PWD/hadoop ");
        assertThat(shell.files().lines("out")).noneMatch(line -> line.contains("hadoop.shaded"));
    }

    @Test
    void unsafeCommitAlgorithmIsRefusedInsteadOfChanged() {
        assertThat(shell.fail("jangada hadoop jar $PROGRAMS_JAR SameSettings -Djangada.output.atomic=false"
                        + " -Dmapreduce.fileoutputcommitter.algorithm.version=2 b.tgz in out"))
                .contains("mapreduce.fileoutputcommitter.algorithm.version=2", "set it to 1");
    }

    private void compareSettings(String variables) throws IOException {
        shell.succeed(variables + "jangada hadoop jar $PROGRAMS_JAR SameSettings"
                + " -files side#first -archives a.tgz#packed -libjars $LIBRARY_JAR"
                + " -Dmapreduce.map.output.compress=true -Dio.file.buffer.size=8192"
                + " -Dmapreduce.task.progress-report.interval=700"
                + " -Dmapreduce.fileoutputcommitter.algorithm.version=2"
                + " -Dmapreduce.application.framework.path=/none.tgz"
                + " b.tgz in out");
        List<String> output = shell.files().lines("out");
        assertThat(output)
                .filteredOn(line -> line.startsWith("lookup "))
                .containsExactly("lookup rows rows", "lookup rows rows");

        Map<String, String> written = settings(Files.readAllLines(directory.resolve("before")), "");
        Map<String, String> submitted = settings(Files.readAllLines(directory.resolve("after")), "");
        written.keySet().removeAll(SET_BY_HADOOP);
        CACHE.forEach(name -> written.put(name, submitted.get(name)));
        assertThat(written.get(CACHE.get(0))).contains("table#own", "side#first", "libjars");
        for (String task : List.of("map ", "reduce ")) {
            Map<String, String> seen = settings(output, task);
            assertThat(written.keySet().stream()
                            .filter(name -> !Objects.equals(written.get(name), seen.get(name)))
                            .map(name -> name + " was " + written.get(name) + " and is " + seen.get(name)))
                    .as("the settings that have changed in the %stask", task)
                    .isEmpty();
        }
    }

    private static Map<String, String> settings(List<String> lines, String prefix) {
        Map<String, String> settings = new TreeMap<>();
        lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).split("=", 2))
                .forEach(pair -> settings.put(pair[0], pair[1]));
        return settings;
    }
}
