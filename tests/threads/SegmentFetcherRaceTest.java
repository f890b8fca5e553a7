import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.protocol.HeldOutputsCodec;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.WorkerLocation;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.shuffle.LocalSegments;
import dev.jangada.worker.shuffle.MapOutputTable;
import dev.jangada.worker.shuffle.SegmentFetcher;
import dev.jangada.worker.shuffle.ShuffleClientTls;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.ExtendWith;
import org.pastalab.fray.junit.junit5.FrayTestExtension;
import org.pastalab.fray.junit.junit5.annotations.FrayTest;

/** A timeout expires here only if no thread can run, so a reader gives up only if it has missed a change. */
@ExtendWith(FrayTestExtension.class)
class SegmentFetcherRaceTest {
    private static final WorkerToken SELF =
            WorkerToken.newBuilder().setWorker("w1").setEpoch(1).build();

    @FrayTest(iterations = 500, ignoreTimedBlock = true, resetClassLoaderPerIteration = false)
    void readerNeverMissesTheReplacementOfALostOutput() throws Exception {
        MapOutputTable table = new MapOutputTable("job-1");
        table.apply(MapOutputs.newBuilder().setToVersion(1).addLost(0).build());
        HeldOutputsCodec.Encoder held = new HeldOutputsCodec.Encoder(SELF);
        held.add(0, 1);
        MapOutputs replacement = MapOutputs.newBuilder()
                .setFromVersion(1)
                .setToVersion(2)
                .addWorkers(WorkerLocation.newBuilder().setWorker(SELF))
                .addHeld(held.encode())
                .build();
        Thread session = new Thread(() -> table.apply(replacement));
        session.start();

        // The reader begins a second round only if it has found the output, or has woken up.
        AtomicInteger rounds = new AtomicInteger();
        try (SegmentFetcher fetcher = new SegmentFetcher(request(), access(table), () -> {
            if (rounds.incrementAndGet() == 2) {
                throw new TaskCancelledException("the test is over");
            }
        })) {
            assertThrows(TaskCancelledException.class, fetcher::next);
        }
        session.join();
    }

    private static SegmentFetcher.Request request() {
        return new SegmentFetcher.Request(AttemptRef.getDefaultInstance(), 0, 1, 0, 1, 1);
    }

    /** In the directory of a sandbox, the worker's own outputs count as local, so the reader opens no connection. */
    private static SegmentFetcher.Access access(MapOutputTable table) {
        LocalSegments local = new LocalSegments("here", "c1", SELF, Path.of("job.writable"));
        return new SegmentFetcher.Access("c1", table, local, ShuffleClientTls.NONE, table, _ -> Optional.empty(), 0);
    }
}
