package dev.jangada.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.storage.hadoop.HdfsPaths;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs jobs that read and write HDFS, as a user would. */
@Tag("processes")
class HdfsJobsIT {

    /** The exit code of a command whose job has failed. */
    private static final int FAILED = 1;

    @TempDir
    private static Path directory;

    private static Commands commands;
    private static String here;
    private static String there;

    @BeforeAll
    static void start() throws IOException {
        commands = new Commands(directory, Map.of());
        here = Files.createDirectories(directory.resolve("files")).toString();
        there = HdfsServer.shared().root() + "/files";
        Files.createDirectories(Path.of(here, "in"));
        Files.createDirectories(HdfsPaths.of(there + "/in"));
        List<byte[]> texts = Commands.texts();
        for (int file = 0; file < texts.size(); file++) {
            Files.write(Path.of(here, "in", "f" + file), texts.get(file));
            Files.write(HdfsPaths.of(there + "/in/f" + file), texts.get(file));
        }
    }

    @Test
    void embeddedJobReadsAndWritesBoth() throws Exception {
        commands.succeed("run", "wordcount", here + "/in", "--output", here + "/counts", "--reduce-tasks", "2");
        String[] count = {
            "run",
            "wordcount",
            there + "/in/f[01]",
            here + "/in/f2",
            "--output",
            there + "/counts",
            "--reduce-tasks",
            "2"
        };
        commands.succeed(count);
        assertThat(Commands.parts(HdfsPaths.of(there + "/counts")))
                .hasSize(2)
                .isEqualTo(Commands.parts(Path.of(here, "counts")));
        commands.succeed("output", "verify", there + "/counts");
    }

    @Test
    @LongForm
    void secondRunReplacesTheFirstOnDiskAndInHdfs() throws Exception {
        for (String place : List.of(here, there)) {
            for (String input : List.of("/in/f0", "/in")) {
                commands.succeed("run", "wordcount", place + input, "--output", place + "/daily/day=1", "--overwrite");
            }
            commands.succeed("output", "verify", place + "/daily/day=1");
        }
        commands.succeed("run", "wordcount", here + "/in", "--output", here + "/whole");

        assertThat(Commands.parts(Path.of(here, "whole")))
                .isEqualTo(Commands.parts(Path.of(here, "daily/day=1")))
                .isEqualTo(Commands.parts(HdfsPaths.of(there + "/daily/day=1")));
    }

    @Test
    @LongForm
    void existingMissingAndOverlappingPathsAreRefused() throws Exception {
        String[] count = {"run", "wordcount", there + "/in", "--output", there + "/first"};
        commands.succeed(count);
        assertThat(commands.run(count)).isEqualTo(FAILED);
        assertThat(commands.said()).contains(there + "/first exists");
        commands.succeed("run", "sort", there + "/in/f2", "--output", there + "/first", "--overwrite");
        assertThat(commands.run("run", "wordcount", there + "/none", "--output", there + "/more"))
                .isEqualTo(FAILED);
        assertThat(commands.said()).contains(there + "/none does not exist");
        assertThat(commands.run("run", "wordcount", there + "/in", "--output", there + "/in/x"))
                .isEqualTo(FAILED);
        assertThat(commands.said()).contains("overlap");

        String other = there.replace("localhost", "127.0.0.1");
        commands.succeed("run", "sort", there + "/in/f0", other + "/in/f0", "--output", here + "/once");
        assertThat(String.join("", Commands.parts(Path.of(here, "once")).values()))
                .as("one file by two names of its host")
                .hasSameSizeAs(Files.readString(Path.of(here, "in/f0")));
        assertThat(commands.run("run", "sort", other + "/first", "--output", there + "/first", "--overwrite"))
                .isEqualTo(FAILED);
        assertThat(commands.said()).contains("overlap");
    }

    @Test
    @LongForm
    void missingInstallationOrServerIsReported() throws Exception {
        Commands without = new Commands(
                directory, Map.of("HADOOP_HOME", directory.resolve("none").toString()));
        assertThat(without.run("run", "wordcount", there + "/in", "--output", here + "/no"))
                .isEqualTo(FAILED);
        assertThat(without.said()).contains("there is no Hadoop 3 client").contains("HADOOP_CLASSPATH");
        Files.writeString(
                Files.createDirectories(directory.resolve("conf")).resolve("hdfs-site.xml"),
                "<configuration><property><name>dfs.client.retry.policy.enabled</name><value>false</value></property>"
                        + "</configuration>");
        Commands impatient = new Commands(
                directory, Map.of("HADOOP_CONF_DIR", directory.resolve("conf").toString()));
        assertThat(impatient.run("run", "wordcount", "hdfs://localhost:1/in", "--output", here + "/no"))
                .isEqualTo(FAILED);
        assertThat(impatient.said()).contains("hdfs://localhost:1/in").contains("connection refused");
        assertThat(Path.of(here, "no")).doesNotExist();
    }

    @Test
    @LongForm
    void clusterReadsAndWritesBoth() throws Exception {
        String cluster = directory.resolve("cluster").toString();
        String masters = commands.succeed(
                "cluster", "start", "--dir", cluster, "--master-count", "1", "--worker-count", "2", "--slots", "2");
        try {
            for (String root : List.of(here, there)) {
                commands.succeed(
                        "run",
                        "sort",
                        root + "/in",
                        "--output",
                        root + "/sorted",
                        "--reduce-tasks",
                        "3",
                        "--masters",
                        masters);
            }
            assertThat(Commands.parts(HdfsPaths.of(there + "/sorted")))
                    .hasSize(3)
                    .isEqualTo(Commands.parts(Path.of(here, "sorted")));
        } finally {
            commands.succeed("cluster", "stop", "--dir", cluster);
        }
    }
}
