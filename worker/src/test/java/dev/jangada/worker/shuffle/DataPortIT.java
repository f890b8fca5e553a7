package dev.jangada.worker.shuffle;

import static dev.jangada.worker.TestJobs.map;
import static dev.jangada.worker.TestJobs.reduce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.engine.run.Extent;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FetchRequest;
import dev.jangada.protocol.v1.ProbeRequest;
import dev.jangada.protocol.v1.ProbeResults;
import dev.jangada.protocol.v1.ProbeTarget;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.security.Security;
import dev.jangada.worker.local.JobDirectory;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fetches empty, small and large segments from a data port, over reliable and broken connections. */
class DataPortIT {

    private static final WorkerToken HOLDER =
            WorkerToken.newBuilder().setWorker("w1").setEpoch(1).build();
    /**
     * The size of each segment, in records of 1,000 bytes. The kernel sends segments above 64 KiB directly from the
     * file.
     */
    private static final int[] RECORDS = {0, 1, 700, 3, 65, 66, 0, 1_000, 5};

    @TempDir
    private Path root;

    private ShuffleService service = serviceOf("w1");
    private ShuffleServer server;

    private ShuffleService serviceOf(String worker) {
        return new ShuffleService(
                Path.of(worker),
                () -> new ShuffleService.Identity("c1", HOLDER),
                new DataPortAuthorizer(Security.NONE, new RefusalCounter()));
    }

    @BeforeEach
    void serve() throws Exception {
        for (int i = 0; i < RECORDS.length; i++) {
            write(runFile(i), RECORDS[i]);
        }
        service = serviceOf(root.toString());
        server = ShuffleServer.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), service);
    }

    @AfterEach
    void close() {
        server.close();
    }

    private static List<String> probe(String cluster, ProbeTarget.Builder... targets) throws Exception {
        return results(cluster, targets).getErrorsList();
    }

    private static ProbeResults results(String cluster, ProbeTarget.Builder... targets) throws Exception {
        ProbeRequest.Builder request = ProbeRequest.newBuilder();
        Arrays.stream(targets).forEach(request::addTargets);
        CompletableFuture<ProbeResults> results = new CompletableFuture<>();
        try (LinkProber prober = new LinkProber(() -> cluster, Security.NONE, Thread::new)) {
            prober.probe(request.build(), results::complete);
            return results.get();
        }
    }

    @Test
    void onlyAClosedPortCountsAsRefused() throws Exception {
        ProbeTarget.Builder here = ProbeTarget.newBuilder().setAddress("127.0.0.1:" + server.port());
        ProbeTarget.Builder invalid = ProbeTarget.newBuilder().setAddress("no port");
        assertThat(results("c1", here, here.clone().setWorker("w2"), invalid).getRefusedList())
                .isEmpty();
        server.close();
        assertThat(results("c1", invalid, here).getRefusedList()).containsExactly(1);
    }

    @Test
    void probeSucceedsOnlyWhereTheExpectedWorkerAnswers() throws Exception {
        ProbeTarget.Builder here = ProbeTarget.newBuilder().setAddress("127.0.0.1:" + server.port());
        ProbeTarget.Builder closed = ProbeTarget.newBuilder().setAddress("127.0.0.1:1");
        assertThat(probe("c1", here.clone().setWorker("w1"), here.clone().setWorker("w2"), here, closed))
                .containsExactly("", "another worker answers there", "", "Connection refused");
        assertThat(probe("c2", here.setWorker("w1"))).containsExactly("a worker of another cluster answers there");
    }

    private Path runFile(int index) {
        return JobDirectory.mapOutput(root, HOLDER, map(index));
    }

    private static void write(Path file, int records) throws IOException {
        Files.createDirectories(file.getParent());
        byte[] value = new byte[1_000];
        Random random = new Random(records);
        try (RunWriter out = new RunWriter(file, 2)) {
            out.endPartition();
            for (int i = 0; i < records; i++) {
                random.nextBytes(value);
                out.append(value, 0, 0, value, 0, value.length);
            }
            out.endPartition();
            out.finish();
        }
    }

    private static FetchRequest request(AttemptRef attempt) {
        return FetchRequest.newBuilder()
                .setClusterId("c1")
                .setHolder(HOLDER)
                .setMap(attempt)
                .setPartition(1)
                .build();
    }

    private static List<FetchRequest> all() {
        return IntStream.range(0, RECORDS.length).mapToObj(i -> request(map(i))).toList();
    }

    private byte[] written(int index) throws Exception {
        Extent extent = RunFile.open(runFile(index)).extent(1);
        ByteBuffer bytes = ByteBuffer.allocate((int) extent.length());
        try (FileChannel file = FileChannel.open(runFile(index))) {
            while (bytes.hasRemaining()) {
                file.read(bytes, extent.offset() + bytes.position());
            }
        }
        return bytes.array();
    }

    private void assertAllCome(ShuffleClient reader) throws Exception {
        for (int i = 0; i < RECORDS.length; i++) {
            Segment.Streamed segment = reader.next();
            assertThat(segment.mapIndex()).isEqualTo(i);
            try (InputStream stream = segment.stream()) {
                assertThat(stream.readAllBytes())
                        .hasSize((int) segment.length())
                        .isEqualTo(written(i));
            }
        }
        assertThat(reader.asked()).isZero();
    }

    @Test
    void segmentsAskedForTogetherComeInTheirOrder() throws Exception {
        try (ShuffleClient reader = new ShuffleClient("127.0.0.1:" + server.port(), ShuffleClientTls.NONE)) {
            reader.ask(all());
            assertAllCome(reader);
            reader.ask(all());
            assertAllCome(reader);
        }
    }

    @Test
    void clientWaitsWhenAllConnectionsAreTaken() throws Exception {
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (ShuffleServer narrow = ShuffleServer.start(anyPort, service, 1);
                ShuffleClient second = new ShuffleClient("127.0.0.1:" + narrow.port(), ShuffleClientTls.NONE)) {
            try (ShuffleClient first = new ShuffleClient("127.0.0.1:" + narrow.port(), ShuffleClientTls.NONE)) {
                first.ask(all());
                assertAllCome(first);
                long servedOnce = service.bytesServed();
                second.ask(all());
                first.ask(all());
                assertAllCome(first);
                assertThat(service.bytesServed()).isEqualTo(2 * servedOnce);
            }
            assertAllCome(second);
        }
    }

    @Test
    void fetchResumesAfterABrokenConnection() throws Exception {
        try (CuttingRelay relay = new CuttingRelay(server.port(), 400_000);
                ShuffleClient reader = new ShuffleClient(relay.address(), ShuffleClientTls.NONE)) {
            reader.ask(all());
            assertAllCome(reader);
            // The data is 1.8 MB. Each connection delivers at most 400 kB, and no byte is fetched twice.
            assertThat(relay.connections()).isEqualTo(5);
        }
    }

    @Test
    void holderIsUnreachableWhenNoRetryMakesProgress() throws Exception {
        try (CuttingRelay relay = new CuttingRelay(server.port(), 5);
                ShuffleClient reader = new ShuffleClient(relay.address(), ShuffleClientTls.NONE)) {
            reader.ask(all());
            assertThatThrownBy(reader::next)
                    .isInstanceOf(SegmentUnavailableException.class)
                    .cause()
                    .isInstanceOfSatisfying(
                            FetchException.class, e -> assertThat(e.isGone()).isFalse())
                    .hasMessageContaining(relay.address());
            assertThat(relay.connections()).isEqualTo(ShuffleClient.MAX_TRIES);
        }
    }

    @Test
    void refusalLeavesTheConnectionToTheOthers() throws Exception {
        Files.delete(runFile(0));
        try (ShuffleConnection connection = ShuffleConnection.open("127.0.0.1:" + server.port(), 1_000)) {
            connection.request(request(map(0)));
            connection.request(request(map(1)));
            connection.flush();
            assertThat(connection.responses().next().getRefusal()).contains("there is no file");
            assertThat(connection.responses().next().getTotalBytes()).isEqualTo(written(1).length);
        }
    }

    @Test
    void namesThatAreUnsafeInPathsAreRefused() {
        AttemptRef attempt = map(1);
        assertThatThrownBy(() -> service.find(
                        request(attempt.toBuilder().setJob("../job-1").build())))
                .isInstanceOf(FetchException.class);
        assertThatThrownBy(() -> service.find(
                        request(reduce(1).toBuilder().setStage(TaskStage.PLAN).build())))
                .hasMessageContaining("only map and reduce tasks");
        assertThatThrownBy(() -> service.find(
                        request(attempt).toBuilder().setPartition(9).build()))
                .hasMessageContaining("no partition 9");
        assertThatThrownBy(() -> service.find(
                        request(attempt).toBuilder().setOffset(1L << 40).build()))
                .hasMessageContaining("no byte");
        assertThatThrownBy(() ->
                        service.find(request(attempt).toBuilder().setOffset(-1).build()))
                .hasMessageContaining("no byte");
    }

    @Test
    void clientWithTooManyRequestsIsDisconnected() {
        EmbeddedChannel connection = new EmbeddedChannel(new RequestHandler(service));
        Object[] many = Collections.nCopies(2 * ShuffleClient.REQUESTS_AHEAD + 1, request(map(1)))
                .toArray();
        connection.writeInbound(many);
        assertThat(connection.isOpen()).isFalse();
        connection.finishAndReleaseAll();
    }
}
