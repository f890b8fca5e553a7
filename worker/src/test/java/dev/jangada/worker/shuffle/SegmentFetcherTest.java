package dev.jangada.worker.shuffle;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.SuspectedWorkers;
import dev.jangada.protocol.v1.WorkerToken;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The only map output is lost. The thread is interrupted beforehand, so that any wait shows as an exception. */
class SegmentFetcherTest {
    private static final WorkerToken HOLDER =
            WorkerToken.newBuilder().setWorker("w1").setEpoch(1).build();

    private static void fetch(SuspectedWorkers.Builder suspected) throws Exception {
        MapOutputTable table = new MapOutputTable("job-1");
        table.apply(MapOutputs.newBuilder()
                .setToVersion(2)
                .addLost(0)
                .setSuspected(suspected)
                .build());
        LocalSegments local = new LocalSegments("here", "c1", WorkerToken.getDefaultInstance(), Path.of("unused"));
        SegmentFetcher.Access access =
                new SegmentFetcher.Access("c1", table, local, ShuffleClientTls.NONE, table, _ -> Optional.empty(), 0);
        SegmentFetcher.Request request = new SegmentFetcher.Request(AttemptRef.getDefaultInstance(), 0, 1, 0, 1, 1);
        try (SegmentFetcher fetcher = new SegmentFetcher(request, access, () -> {})) {
            Thread.currentThread().interrupt();
            fetcher.next();
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void readerWaitsForASingleOutputThatIsComputedAgain() {
        assertThatThrownBy(() -> fetch(SuspectedWorkers.newBuilder())).isInstanceOf(InterruptedException.class);
    }

    @Test
    void readerLeavesItsSlotAtOnceAfterTheLossOfAWorker() {
        assertThatThrownBy(() -> fetch(SuspectedWorkers.newBuilder().addWorkers(HOLDER)))
                .isInstanceOf(OutputMissingException.class);
    }
}
