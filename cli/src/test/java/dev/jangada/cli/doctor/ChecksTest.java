package dev.jangada.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.jangada.cli.doctor.ConnectionChecks.Port;
import dev.jangada.cli.doctor.Finding.Check;
import dev.jangada.cli.doctor.Finding.Result;
import dev.jangada.cli.doctor.NodeReport.ClockOffset;
import dev.jangada.protocol.HostPort;
import dev.jangada.protocol.v1.CertificateInfo;
import dev.jangada.protocol.v1.QueryStorageResponse;
import dev.jangada.protocol.v1.Reachability;
import dev.jangada.protocol.v1.Resources;
import dev.jangada.protocol.v1.StorageAnswer;
import dev.jangada.storage.fingerprint.DirectoryFingerprint;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ChecksTest {
    private static final String PATH = "/no/such/directory";

    private static List<Finding> failures(List<Finding> findings) {
        List<Finding> failures = findings.stream()
                .filter(finding -> finding.result() == Result.FAIL)
                .toList();
        assertThat(failures).allMatch(failure -> !failure.remedy().isEmpty());
        return failures;
    }

    private static void assertOneFailure(List<Finding> findings, String... texts) {
        assertThat(failures(findings)).hasSize(1);
        assertThat(failures(findings).get(0).text()).contains(texts);
    }

    @ParameterizedTest
    @EnumSource(value = Reachability.class, names = "REACHED", mode = EnumSource.Mode.EXCLUDE)
    void hostThatAllCallersFailToReachIsOneFinding(Reachability result) {
        ConnectionChecks connections = new ConnectionChecks();
        connections.add("m1", Port.RAFT, HostPort.parse("m3:7101"), result);
        connections.add("m2", Port.API, HostPort.parse("m3:7102"), result);
        connections.add("m1", Port.API, HostPort.parse("m2:7102"), Reachability.REACHED);

        assertOneFailure(connections.findings(), "m1, m2", "m3");
        assertThat(connections.findings())
                .noneMatch(finding -> finding.check() == Check.PORTS && finding.result() == Result.OK);
    }

    @Test
    void closedConsolePortIsOnlyAWarning() {
        ConnectionChecks connections = new ConnectionChecks();
        connections.add(ConnectionChecks.THIS_HOST, Port.HTTP, HostPort.parse("m1:7103"), Reachability.NO_ANSWER);

        assertThat(connections.findings()).extracting(Finding::result).containsExactly(Result.WARN, Result.OK);
    }

    private static NodeReport clock(String name, long minMillis, long maxMillis) {
        return new NodeReport(
                name,
                Resources.getDefaultInstance(),
                CertificateInfo.getDefaultInstance(),
                Optional.of(new ClockOffset(minMillis, maxMillis)));
    }

    @Test
    void onlyTheClockThatDiffersFromMostIsBlamed() {
        assertOneFailure(
                NodeChecks.clocks(
                        List.of(clock("m1", 60_000, 60_100), clock("m2", 0, 100), clock("w1", -1_000, 2_000))),
                "m1 is at least 58 s ahead");
        assertOneFailure(
                NodeChecks.clocks(List.of(clock("m1", 60_000, 60_100), clock("m2", 60_000, 60_100))),
                "this host is at least 60 s behind");
    }

    @Test
    void slowAnswerIsNotTakenForAWrongClock() {
        assertThat(failures(NodeChecks.clocks(List.of(clock("m1", 0, 100), clock("w1", -30_000, 100)))))
                .isEmpty();
    }

    @Test
    void fullDiskAndExpiringCertificateAreNamed() {
        List<NodeReport> nodes = List.of(
                clock("master m1", 0, 0),
                new NodeReport(
                        "worker w1",
                        Resources.newBuilder().setDiskBytes(100_000_000).build(),
                        CertificateInfo.newBuilder()
                                .setExpiresAtMillis(1)
                                .setWarning("The certificate of worker/w1 ends soon.")
                                .build(),
                        Optional.empty()));

        assertOneFailure(NodeChecks.disks(nodes), "worker w1 is full: 0 of 100 MB");
        assertOneFailure(NodeChecks.certificates(nodes), "worker/w1");
        assertThat(NodeChecks.disks(nodes.subList(0, 1)))
                .extracting(Finding::result)
                .containsExactly(Result.SKIP);
    }

    private static StorageAnswer sees(String worker, long inode, boolean isWritable) {
        return StorageAnswer.newBuilder()
                .setWorker(worker)
                .addViews(ByteString.copyFrom(new DirectoryFingerprint(0, inode, 1).encode()))
                .addWritable(isWritable)
                .build();
    }

    private static List<Finding> paths(String path, Supplier<List<StorageAnswer>> answers) {
        return new PathChecks(
                        request -> QueryStorageResponse.newBuilder()
                                .addAllAnswers(answers.get().stream()
                                        .filter(answer -> request.getWorkersCount() == 0
                                                || request.getWorkersList().contains(answer.getWorker()))
                                        .toList())
                                .build(),
                        List.of("w1", "w2"))
                .all(Set.of(""), List.of(path));
    }

    @Test
    void workersMustShareTheDirectoryAndThisHostNeedNot() {
        assertThat(paths(PATH, () -> List.of(sees("w1", 1, true), sees("w2", 1, true))))
                .extracting(Finding::result)
                .containsExactly(Result.OK, Result.WARN);
        assertOneFailure(paths(PATH, () -> List.of(sees("w1", 1, true), sees("w2", 2, true))), "[w1], [w2]");
        assertOneFailure(paths(PATH, () -> List.of(sees("w1", 1, true), sees("w2", 1, false))), "w2 cannot write");
        assertOneFailure(paths(PATH, () -> List.of(sees("w1", 1, true))), "no result", "from w2");
    }

    @Test
    void directoryThatKeepsChangingIsNotJudged() {
        AtomicLong changes = new AtomicLong();

        assertThat(paths(PATH, () -> List.of(sees("w1", 0, true), sees("w2", changes.incrementAndGet(), true))))
                .extracting(Finding::result)
                .containsExactly(Result.SKIP);
    }

    @Test
    void workerThatCannotListABucketIsNamed() {
        StorageAnswer.Builder answer = StorageAnswer.newBuilder();
        List<StorageAnswer> answers = List.of(
                answer.setWorker("w1").build(),
                answer.setWorker("w2").setError("Access denied.").build());

        assertOneFailure(
                paths("s3://bucket/home", () -> answers), "w2 could not list s3://bucket/home: Access denied.");
    }
}
