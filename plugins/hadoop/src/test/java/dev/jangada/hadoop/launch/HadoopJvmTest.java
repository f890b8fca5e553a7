package dev.jangada.hadoop.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.jangada.storage.support.HadoopInstallation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HadoopJvmTest {
    @TempDir
    private Path directory;

    private Path hadoopJar(String folder, String version) throws IOException {
        Path jar = Files.createDirectories(directory.resolve(folder)).resolve("hadoop.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry("org/apache/hadoop/mapred/MapTask.class"));
            zip.putNextEntry(new ZipEntry("common-version-info.properties"));
            zip.write(("version=" + version).getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }

    private void script(String folder, String name, String text) throws IOException {
        Path file = Files.createDirectories(directory.resolve(folder)).resolve(name);
        assertThat(Files.writeString(file, "#!/bin/sh\n" + text).toFile().setExecutable(true))
                .isTrue();
    }

    private String java(int feature) throws IOException {
        script(feature + "/bin", "java", "");
        Files.writeString(directory.resolve(feature + "/release"), "JAVA_VERSION=\"" + feature + ".0.1\"");
        return directory.resolve(String.valueOf(feature)).toString();
    }

    @Test
    void commandIsAskedUnlessTheVariableHasHadoop() throws IOException {
        Path asked = hadoopJar("asked", "3.5.0");
        Path named = hadoopJar("named", "3.5.0");
        script("bin", "hadoop", "echo WARNING >&2; echo '" + directory + "/asked/*'");
        String path = directory + "/bin";
        assertThat(HadoopJvm.find(Map.of("PATH", path)).classPath()).containsExactly(asked);
        assertThat(HadoopJvm.find(Map.of("PATH", path, "HADOOP_CLASSPATH", directory + "/named/*"))
                        .classPath())
                .containsExactly(named);
    }

    @Test
    void hadoopBeforeTheOldestTestedOneIsRefused() throws IOException {
        for (String version : List.of("2.10.2", "3.0.3")) {
            Map<String, String> environment =
                    Map.of("HADOOP_CLASSPATH", hadoopJar(version, version).toString());
            String refusal = "Hadoop " + version + " is too old: set HADOOP_HOME to Hadoop 3.1 or later";

            assertThatIOException()
                    .isThrownBy(() -> HadoopJvm.find(environment))
                    .withMessageContaining(refusal);
            assertThatIOException()
                    .isThrownBy(new HadoopInstallation(environment)::clientClassPath)
                    .withMessageContaining(refusal);
        }
    }

    @Test
    void olderHadoopNeedsAnOlderJava() throws IOException {
        String jar = hadoopJar("old", "3.3.6").toString();
        assertThat(HadoopJvm.find(Map.of("HADOOP_CLASSPATH", jar, "HADOOP_JAVA_HOME", java(21)))
                        .javaHome())
                .hasFileName("21");
        assertThatIOException()
                .isThrownBy(() -> HadoopJvm.find(Map.of("HADOOP_CLASSPATH", jar, "HADOOP_JAVA_HOME", java(25))))
                .withMessageContaining("Hadoop 3.3.6 needs Java 17 to 22");
    }
}
