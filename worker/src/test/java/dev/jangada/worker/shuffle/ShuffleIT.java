package dev.jangada.worker.shuffle;

import static dev.jangada.worker.TestJobs.JOB;
import static dev.jangada.worker.TestJobs.assignMap;
import static dev.jangada.worker.TestJobs.map;
import static dev.jangada.worker.TestJobs.reduce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.engine.run.Extent;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.RunIndex;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.protocol.HeldOutputsCodec;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.FetchErrorKind;
import dev.jangada.protocol.v1.HeldOutputs;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.LostOutput;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.WorkerLocation;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.security.Security;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.routing.Storages;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.worker.TestJobs;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.attempt.StoredNames;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.local.JobDirectory;
import dev.jangada.worker.local.WorkerDirectory;
import dev.jangada.worker.task.AttemptRunner;
import dev.jangada.worker.task.OutputUpload;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One worker runs map tasks and serves their files. A reduce task reads them on the same host or from another. */
class ShuffleIT {

    private static final int MAPS = 3;
    private static final WorkerToken HOLDER =
            WorkerToken.newBuilder().setWorker("w1").setEpoch(1).build();
    private static final WorkerToken READER =
            WorkerToken.newBuilder().setWorker("w2").setEpoch(1).build();

    @TempDir
    private Path root;

    private final List<LostOutput> losses = new ArrayList<>();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private String served = "c1";
    private WorkerToken server = HOLDER;
    private String address = "";
    private int reduces;
    private Runnable onProgress = () -> {};
    private JobRequest.Builder request = JobRequest.newBuilder();

    @BeforeEach
    void runMaps() throws Exception {
        WorkerDirectory holder = WorkerDirectory.open(root.resolve("w1"), "w1");
        opened.add(holder);
        holder.join("c1");
        request = TestJobs.request(TestJobs.Digits.class, Map.of())
                .setOutput(JobRequests.files(root.resolve("out").toString(), false));
        OutputArea area = Storages.forPath(JobRequests.location(request.getOutput()))
                .output(JobRequests.location(request.getOutput()), new JobIdentity("c1", "c1-life", JOB));
        area.prepare(false);
        JobRuntime job = runtime(HOLDER, "w1", "here");
        for (int i = 0; i < MAPS; i++) {
            assertThat(run(job, assignMap(i)).hasCommitted()).isTrue();
        }
        ShuffleService service = new ShuffleService(
                holder.path(),
                () -> new ShuffleService.Identity(served, server),
                new DataPortAuthorizer(Security.NONE, new RefusalCounter()));
        ShuffleServer listening =
                ShuffleServer.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), service);
        opened.add(listening);
        address = "127.0.0.1:" + listening.port();
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable closeable : opened) {
            closeable.close();
        }
    }

    private JobRuntime runtime(WorkerToken self, String directory, String hostId) {
        ExecutorContext context = new ExecutorContext(self, hostId, root.resolve(directory), 2, 4 << 20);
        return new JobRuntime(
                TestJobs.describe(request, MAPS, 2), new JobRuntime.SharedResources(context, digests -> List.of()));
    }

    private Outcome run(JobRuntime job, Assignment assignment) {
        return new AttemptRunner(job, assignment, new AttemptControl(), new LossListener(losses, onProgress)).run();
    }

    private MapOutputs outputs() {
        MapOutputs.Builder outputs = MapOutputs.newBuilder()
                .setJob(JOB)
                .setToVersion(MAPS)
                .addWorkers(WorkerLocation.newBuilder()
                        .setWorker(HOLDER)
                        .setAddress(address)
                        .setHostId("here")
                        .setDirectory(root.resolve("w1").toString()));
        HeldOutputsCodec.Encoder held = new HeldOutputsCodec.Encoder(HOLDER);
        for (int map = 0; map < MAPS; map++) {
            held.add(map, 0);
        }
        return outputs.addHeld(held.encode()).build();
    }

    private Outcome reduceOn(String hostId) {
        return reduceBy(reader(hostId));
    }

    private JobRuntime reader(String hostId) {
        JobRuntime reader = runtime(READER, "w2", hostId);
        reader.outputs().apply(outputs());
        return reader;
    }

    private Outcome reduceBy(JobRuntime reader) {
        return run(
                reader,
                Assignment.newBuilder()
                        .setAttempt(reduce(0).toBuilder().setNumber(reduces++))
                        .setRequiredVersion(MAPS)
                        .build());
    }

    private SegmentFetcher fetcher(String hostId) {
        return fetcher(hostId, new AttemptControl());
    }

    private SegmentFetcher fetcher(String hostId, AttemptControl control) {
        MapOutputTable known = new MapOutputTable(JOB);
        known.apply(outputs());
        return new SegmentFetcher(
                new SegmentFetcher.Request(reduce(0), reduce(0).getIndex(), 1, 0, MAPS, MAPS),
                new SegmentFetcher.Access(
                        "c1",
                        known,
                        new LocalSegments(hostId, "c1", READER, root),
                        ShuffleClientTls.NONE,
                        known,
                        name -> Optional.empty(),
                        0),
                control);
    }

    private Path runFile(int map) {
        return JobDirectory.mapOutput(root.resolve("w1"), HOLDER, map(map));
    }

    private void flipByteOfPartition0(int map) throws Exception {
        Extent extent = RunFile.open(runFile(map)).extent(0);
        try (RandomAccessFile file = new RandomAccessFile(runFile(map).toFile(), "rw")) {
            file.seek(extent.offset() + extent.length() - 1);
            int before = file.read();
            file.seek(extent.offset() + extent.length() - 1);
            file.write(before ^ 1);
        }
    }

    @Test
    void filesOfTheSameMachineAreReadInPlace() throws Exception {
        try (SegmentFetcher segments = fetcher("here")) {
            for (int i = 0; i < MAPS; i++) {
                assertThat(segments.next()).isInstanceOf(Segment.InFile.class);
            }
            assertThat(segments.consumedVersion()).isEqualTo(MAPS);
        }
    }

    @Test
    void segmentsOfAnotherMachineAreTheSameBytes() throws Exception {
        try (SegmentFetcher segments = fetcher("elsewhere")) {
            for (int i = 0; i < MAPS; i++) {
                Segment.Streamed segment = (Segment.Streamed) segments.next();
                Extent extent = RunFile.open(runFile(segment.mapIndex())).extent(0);
                byte[] bytes;
                try (InputStream stream = segment.stream()) {
                    bytes = stream.readAllBytes();
                }
                assertThat(segment.length()).isEqualTo(extent.length());
                try (RandomAccessFile file =
                        new RandomAccessFile(runFile(segment.mapIndex()).toFile(), "r")) {
                    byte[] expected = new byte[(int) extent.length()];
                    file.seek(extent.offset());
                    file.readFully(expected);
                    assertThat(bytes).isEqualTo(expected);
                }
            }
        }
    }

    @Test
    void reduceGivesTheSameOnBothWays() {
        Outcome local = reduceOn("here");
        Outcome remote = reduceOn("elsewhere");

        assertThat(local.hasCommitted()).as("%s", local).isTrue();
        assertThat(remote.getCommitted().getReduced().getPart())
                .isEqualTo(local.getCommitted().getReduced().getPart());
        assertThat(local.getCommitted().getReduced().getConsumedVersion()).isEqualTo(MAPS);
    }

    @Test
    void missingFileIsReportedLostWithItsHolder() throws Exception {
        Files.delete(runFile(1));

        assertLost(reduceOn("here"), 1, "there is no file");
        assertThat(losses.get(0).getErrorKind()).isEqualTo(FetchErrorKind.FETCH_ERROR_KIND_MISSING);
        losses.clear();
        assertLost(reduceOn("elsewhere"), 1, "there is no file");
    }

    @Test
    void truncatedFileIsReportedLostWithItsHolder() throws Exception {
        truncate(runFile(1));

        assertLost(reduceOn("here"), 1, "corrupt");
        losses.clear();
        assertLost(reduceOn("elsewhere"), 1, "corrupt");
    }

    private static void truncate(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            channel.truncate(ByteBuffer.wrap(Files.readAllBytes(file)).getLong((int) RunIndex.position(0))
                    + 12); // within the first block
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"here", "elsewhere"})
    void fileThatVanishesAfterItsIndexWasReadIsReportedLost(String hostId) throws Exception {
        JobRuntime reader = reader(hostId);
        assertThat(reduceBy(reader).hasCommitted()).isTrue();
        Files.delete(runFile(1));

        assertLost(reduceBy(reader), 1, "there is no file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"here", "elsewhere"})
    void fileThatIsTruncatedAfterItsIndexWasReadIsReportedLost(String hostId) throws Exception {
        JobRuntime reader = reader(hostId);
        assertThat(reduceBy(reader).hasCommitted()).isTrue();
        truncate(runFile(1));

        assertLost(reduceBy(reader), 1, "");
    }

    @Test
    void fileThatVanishesBetweenBeingFoundAndBeingMergedIsReportedLost() {
        onProgress = () -> {
            try {
                Files.deleteIfExists(runFile(0));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };

        assertLost(reduceOn("here"), 0, "there is no file");
    }

    @Test
    void fileThatIsTruncatedBetweenBeingFoundAndBeingMergedIsReportedLost() {
        onProgress = () -> {
            try {
                truncate(runFile(0));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };

        assertLost(reduceOn("here"), 0, "corrupt");
    }

    @Test
    @Tag("scenario:worker-bit-flip-map-output")
    void flippedByteIsReportedLostAsCorrupt() throws Exception {
        flipByteOfPartition0(2);

        assertLost(reduceOn("here"), 2, "corrupt");
        assertThat(losses.get(0).getErrorKind()).isEqualTo(FetchErrorKind.FETCH_ERROR_KIND_CORRUPT);
        losses.clear();
        assertLost(reduceOn("elsewhere"), 2, "corrupt");
    }

    private Outcome upload(int map) {
        return OutputUpload.run(
                runtime(HOLDER, "w1", "here"),
                Assignment.newBuilder().setAttempt(map(map)).build(),
                new AttemptControl());
    }

    private void uploadAll() {
        for (int map = 0; map < MAPS; map++) {
            assertThat(upload(map).hasCommitted()).isTrue();
        }
    }

    private Optional<Path> storedFile(int map) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.getFileName().toString().startsWith(StoredNames.of(map(map), 1)))
                    .findAny();
        }
    }

    private Outcome reduceAfterDeparture() {
        JobRuntime reader = reader("elsewhere");
        reader.outputs().apply(MapOutputs.newBuilder().addDeparted(HOLDER).build());
        return reduceBy(reader);
    }

    @Test
    void readerOfADeadHolderUsesTheStoredCopies() throws Exception {
        Outcome before = reduceOn("elsewhere");
        uploadAll();
        closeServer();
        assertThat(List.of(reduceOn("elsewhere"), reduceAfterDeparture()))
                .allSatisfy(after -> assertThat(after.getCommitted().getReduced())
                        .isEqualTo(before.getCommitted().getReduced()));
        assertThat(losses).isEmpty();
    }

    @Test
    void readerOfALiveHolderUsesTheStoredCopiesOfItsDeletedFiles() throws Exception {
        Outcome before = reduceOn("elsewhere");
        for (int map = 0; map < MAPS; map += 2) {
            assertThat(upload(map).hasCommitted()).isTrue();
            Files.delete(runFile(map));
        }

        assertThat(List.of(reduceOn("elsewhere"), reduceOn("here")))
                .allSatisfy(after -> assertThat(after.getCommitted().getReduced())
                        .isEqualTo(before.getCommitted().getReduced()));
        assertThat(losses).isEmpty();
    }

    @Test
    void outputIsNotMovedWithinADiskThatIsShortOfSpace() throws Exception {
        Assignment upload =
                Assignment.newBuilder().setAttempt(map(0)).setShortOfSpace(true).build();

        Outcome outcome = OutputUpload.run(runtime(HOLDER, "w1", "here"), upload, new AttemptControl());

        assertThat(outcome.getFailed().getKind()).isEqualTo(FailureKind.PERMANENT);
        assertThat(storedFile(0)).isEmpty();
    }

    @Test
    void storedCopyOfAnotherOutputIsReportedAsLost() throws Exception {
        uploadAll();
        closeServer();
        Files.write(
                storedFile(0).orElseThrow(), Files.readAllBytes(storedFile(1).orElseThrow()));

        assertThat(reduceAfterDeparture().hasFailed()).isTrue();
        assertThat(losses).extracting(LostOutput::getLost).containsExactly(map(0));
    }

    @Test
    void segmentContinuesInTheStoredCopyWhenItsHolderDies() throws Exception {
        byte[] value = new byte[1 << 20];
        Random random = new Random(1);
        Files.delete(runFile(0));
        try (RunWriter writer = new RunWriter(runFile(0), 1)) {
            for (int i = 0; i < 32; i++) { // More than the socket buffers hold.
                random.nextBytes(value);
                writer.append(value, 0, 1, value, 0, value.length);
            }
            writer.endPartition();
            writer.finish();
        }
        uploadAll();
        SegmentFetcher.Request wanted =
                new SegmentFetcher.Request(reduce(0), reduce(0).getIndex(), 1, 0, MAPS, MAPS);
        try (SegmentFetcher segments =
                new SegmentFetcher(wanted, reader("elsewhere").segments(), new AttemptControl())) {
            CRC32C crc = new CRC32C();
            try (InputStream stream = ((Segment.Streamed) segments.next()).stream()) {
                crc.update(stream.readNBytes(1_001));
                closeServer();
                crc.update(stream.readAllBytes());
            }
            assertThat((int) crc.getValue())
                    .isEqualTo(RunFile.open(runFile(0)).extent(0).crc32c());
            assertThat(List.of(segments.next().mapIndex(), segments.next().mapIndex()))
                    .containsExactlyInAnyOrder(1, 2);
        }
    }

    /** Otherwise a paused holder would make its readers time out, which spends their budget of failures. */
    @Test
    void readerIsAliveWhileItWaitsForASilentHolder() throws Exception {
        AttemptControl control = new AttemptControl();
        FutureTask<Segment> read;
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + silent.getLocalPort();
            SegmentFetcher segments = fetcher("elsewhere", control);
            opened.add(segments);
            read = new FutureTask<>(segments::next);
            new Thread(read).start();
            await().atMost(Timeouts.MEDIUM).until(() -> control.pulse() > 4 || read.isDone());
            assertThat(read).isNotDone();
        }
        await().atMost(Timeouts.MEDIUM).until(read::isDone);
    }

    @Test
    void holderThatReturnedServesWhatIsNotStored() {
        assertThat(upload(1).hasCommitted()).isTrue();
        assertThat(reduceAfterDeparture().hasCommitted()).isTrue();
    }

    @Test
    void damagedFileIsNotStored() throws Exception {
        flipByteOfPartition0(2);
        assertThat(upload(2).getFailed().getKind()).isEqualTo(FailureKind.FETCH);
        assertThat(storedFile(2)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"deleted", "truncated", "flipped"})
    void badStoredFileIsReportedLost(String damage) throws Exception {
        uploadAll();
        closeServer();
        Path file = storedFile(1).orElseThrow();
        switch (damage) {
            case "deleted" -> Files.delete(file);
            case "truncated" -> truncate(file);
            default -> {
                flipByteOfPartition0(1);
                Files.write(file, Files.readAllBytes(runFile(1)));
            }
        }
        assertThat(reduceAfterDeparture().getFailed().getKind()).isEqualTo(FailureKind.FETCH);
        assertThat(losses).extracting(LostOutput::getLost).containsExactly(map(1));
        assertThat(losses.get(0).getErrorKind()).isNotEqualTo(FetchErrorKind.FETCH_ERROR_KIND_UNREACHABLE);
    }

    private void assertLost(Outcome outcome, int map, String cause) {
        assertThat(outcome.getFailed().getKind()).as("%s", outcome).isEqualTo(FailureKind.FETCH);
        assertThat(losses).hasSize(1);
        assertThat(losses.get(0).getLost()).isEqualTo(map(map));
        assertThat(losses.get(0).getCause()).contains("worker w1 (epoch 1)").contains(cause);
    }

    @Test
    void otherEpochAndOtherClusterAreRefused() throws Exception {
        server = HOLDER.toBuilder().setEpoch(2).build();
        assertRefused("this is worker w1 in epoch 2, not w1 in epoch 1");
        server = HOLDER;
        served = "c2";
        assertRefused("another cluster");
    }

    private void assertRefused(String reason) {
        try (SegmentFetcher segments = fetcher("elsewhere")) {
            assertThatThrownBy(segments::next)
                    .isInstanceOf(SegmentUnavailableException.class)
                    .hasMessageContaining(reason);
        }
    }

    @Test
    void deadHolderIsNoticedSoonAfterAFewTries() throws Exception {
        closeServer();

        assertLost(reduceOn("elsewhere"), 0, "Connection refused");
        assertThat(losses.get(0).getErrorKind()).isEqualTo(FetchErrorKind.FETCH_ERROR_KIND_UNREACHABLE);
    }

    @Test
    @Tag("scenario:worker-reducer-reaches-nobody")
    void unreachableHolderMakesTheReaderTryTheOthers() throws Exception {
        JobRuntime reader = runtime(READER, "w2", "elsewhere");
        MapOutputs.Builder outputs = outputs().toBuilder();
        // Uses three workers: the first and last are unreachable, and the second is reachable.
        outputs.addWorkers(located("w3", "127.0.0.1:1")).addWorkers(located("w4", "127.0.0.1:2"));
        outputs.addHeld(output(0, token("w3"))).addHeld(output(2, token("w4")));
        reader.outputs().apply(outputs.build());

        Outcome outcome = reduceBy(reader);

        assertThat(outcome.getFailed().getKind()).as("%s", outcome).isEqualTo(FailureKind.FETCH);
        assertThat(losses).extracting(LostOutput::getLost).containsExactly(map(0), map(2));
        assertThat(losses)
                .extracting(LostOutput::getErrorKind)
                .containsOnly(FetchErrorKind.FETCH_ERROR_KIND_UNREACHABLE);
    }

    private static HeldOutputs output(int map, WorkerToken holder) {
        HeldOutputsCodec.Encoder held = new HeldOutputsCodec.Encoder(holder);
        held.add(map, 0);
        return held.encode();
    }

    private static WorkerToken token(String worker) {
        return WorkerToken.newBuilder().setWorker(worker).setEpoch(1).build();
    }

    private static WorkerLocation located(String worker, String at) {
        return WorkerLocation.newBuilder()
                .setWorker(token(worker))
                .setAddress(at)
                .setHostId("far")
                .build();
    }

    private void closeServer() throws Exception {
        for (AutoCloseable closeable : opened) {
            if (closeable instanceof ShuffleServer listening) {
                listening.close();
            }
        }
    }

    @Test
    void missingOutputGivesTheSlotBack() {
        JobRuntime reader = runtime(READER, "w2", "here");
        reader.outputs().apply(outputs());
        reader.outputs()
                .apply(MapOutputs.newBuilder()
                        .setJob(JOB)
                        .setFromVersion(MAPS)
                        .setToVersion(MAPS + 1)
                        .addLost(1)
                        .build());
        Outcome outcome = run(
                reader,
                Assignment.newBuilder()
                        .setAttempt(reduce(0))
                        .setRequiredVersion(MAPS)
                        .build());

        assertThat(outcome.getReleased()).contains("map task 1 is being recomputed");
    }

    /** Records the lost outputs. */
    private record LossListener(List<LostOutput> losses, Runnable onProgress) implements AttemptListener {
        @Override
        public void accept(ExecutorEvent event) {
            if (event.hasProgress()) {
                onProgress.run();
            } else if (event.hasLost()) {
                losses.add(event.getLost());
            }
        }
    }
}
