package dev.jangada.worker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.ResultOutput;
import dev.jangada.protocol.v1.Rights;
import dev.jangada.protocol.v1.WriteMode;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.Principal;
import dev.jangada.storage.ResultPaths;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PathRightsTest {
    @TempDir
    private Path root;

    private final Rights.Builder rights = Rights.newBuilder().setPrincipal("ana@blue");

    @BeforeEach
    void createFiles() throws IOException {
        for (String file : List.of("in/a", "in/day=1/b", "in2/a", "secret/a", "secret/.key", "in/.x.jangada-1/a")) {
            Files.createDirectories(root.resolve(file).getParent());
            Files.writeString(root.resolve(file), "text\n");
        }
        publish("scratch/of-ana", "ana@blue");
        publish("scratch/of-bob", "bob@blue");
        publish("scratch/of-ana/of-olga", "olga@blue");
        rights.addReads(root + "/in").addWrites(root + "/scratch").setWarehouse(root + "/warehouse");
    }

    private void publish(String output, String owner) throws IOException {
        JobIdentity job = new JobIdentity("cluster", "one", "job-1", new Principal(owner, true));
        OutputArea area = Storages.byPath().output(root + "/" + output, job);
        area.prepare(false);
        area.publish(new Manifest(job, "test", List.of()));
    }

    private PathRights ana() {
        return new PathRights(rights.build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"in", "in/", "in/a", "in/*/b", "secret/../in/a", "in/missing", "scratch/of-ana"})
    void grantedAndOwnPathsAreRead(String path) {
        assertThatCode(() -> ana().checkRead(root + "/" + path)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "in2",
                "in*",
                "{in,secret}/a",
                "secret/a",
                "secret/missing",
                "in/../secret",
                "in/*/../../secret/a",
                "in/.x.jangada-1/a",
                "scratch",
                "scratch/of-bob",
                "scratch/of-ana/of-olga",
                "warehouse"
            })
    void otherPathsAreRefused(String path) {
        assertThatThrownBy(() -> ana().checkRead(root + "/" + path))
                .hasMessageStartingWith("The user ana may not read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"in", "in/link", "in/l*", "in/link/.key"})
    void linkDoesNotWidenAGrant(String path) throws IOException {
        Files.createSymbolicLink(root.resolve("in/link"), root.resolve("secret"));

        assertThatThrownBy(() -> ana().checkRead(root + "/" + path))
                .hasMessageStartingWith("The user ana may not read");
    }

    @Test
    void grantFollowsALinkUnlessTheUserCouldHaveMadeIt() throws IOException {
        rights.addReads(Files.createSymbolicLink(root.resolve("alias"), root.resolve("in2"))
                .toString());
        rights.addReads(Files.createSymbolicLink(root.resolve("scratch/mine"), root.resolve("secret"))
                .toString());

        ana().checkRead(root + "/in2/a");
        assertThatThrownBy(() -> ana().checkRead(root + "/scratch/mine/a")).hasMessageContaining("may not read");
    }

    @Test
    void uriIsComparedByWholeNames() {
        rights.addReads("s3://shop/sales").addReads("hdfs://name:8020/logs");

        assertThat(List.of("s3://shop/sales", "s3a://shop/sales/2026", "hdfs://name:8020/logs/a"))
                .allMatch(ana()::isGrantedForReading);
        assertThat(List.of(
                        "s3://shop/sales2",
                        "s3://shop/sales/../pay",
                        "hdfs://name:8020/logs/%2e%2e/a",
                        "hdfs://other/logs"))
                .noneMatch(ana()::isGrantedForReading);
    }

    @Test
    void outputNeedsAGrantAnOwnerOrTheWarehouse() throws IOException {
        publish("elsewhere", "ana@blue");
        Files.createSymbolicLink(root.resolve("scratch/link"), root.resolve("secret"));
        for (OutputTarget allowed : List.of(
                JobRequests.files(root + "/scratch/new", false),
                JobRequests.files(root + "/elsewhere", true),
                JobRequests.dataSet(root + "/warehouse", "counts", WriteMode.CREATE),
                result(ResultPaths.output(root + "/warehouse", "secret")))) {
            ana().checkOutput(allowed);
        }

        for (OutputTarget refused : List.of(
                JobRequests.files(root + "/in/new", false),
                JobRequests.files(root + "/scratch/link/new", false),
                JobRequests.files(root + "/warehouse/counts", false),
                JobRequests.dataSet(root + "/warehouse", "../secret", WriteMode.CREATE),
                JobRequests.dataSet(root + "/secret", "counts", WriteMode.CREATE),
                result(root + "/warehouse/_results/../counts"))) {
            assertThatThrownBy(() -> ana().checkOutput(refused)).hasMessageContaining("may not write");
        }
    }

    private static OutputTarget result(String path) {
        return OutputTarget.newBuilder()
                .setResult(ResultOutput.newBuilder().setPath(path))
                .build();
    }

    @Test
    void filesAreAddedOnlyToADirectoryThatTheUserMayRead() throws IOException {
        Files.writeString(root.resolve("scratch/of-nobody"), "text\n");

        ana().checkAddingTo(root + "/scratch/new");
        assertThatThrownBy(() -> ana().checkAddingTo(root + "/scratch")).hasMessageContaining("may not add files");
    }
}
