package dev.jangada.storage.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.OutputArea;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The contract for a job's write-once store in every storage. */
public final class WriteOnceStoreContract {

    private WriteOnceStoreContract() {}

    /** Tests the store from the start of a job until the job is aborted. */
    public static void check(OutputArea area) throws Exception {
        area.prepare(false);
        assertThat(area.readWriteOnce("a")).isEmpty();
        List<Callable<byte[]>> writers = new ArrayList<>();
        for (byte writer = 0; writer < 4; writer++) {
            byte[] content = {writer};
            writers.add(() -> area.createWriteOnce("a", content));
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<byte[]> there : threads.invokeAll(writers)) {
                assertThat(there.get())
                        .hasSize(1)
                        .isEqualTo(area.readWriteOnce("a").orElseThrow());
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(area.createWriteOnce("empty", new byte[0])).isEmpty();
        assertThat(area.createWriteOnce("empty", new byte[1])).isEmpty();
        area.abort();
        assertThatThrownBy(() -> area.createWriteOnce("late", new byte[1])).hasMessageContaining("has ended");
        assertThat(area.readWriteOnce("a")).isEmpty();
        assertThat(area.readWriteOnce("late")).isEmpty();
    }
}
