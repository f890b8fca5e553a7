package dev.jangada.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunQueuesTest {
    @TempDir
    private Path proc;

    private void thread(int pid, int tid, long ranMillis, long waitedMillis) throws IOException {
        Path directory = Files.createDirectories(proc.resolve(pid + "/task/" + tid));
        Files.writeString(
                directory.resolve("schedstat"), ranMillis * 1_000_000 + " " + waitedMillis * 1_000_000 + " 7\n");
    }

    @Test
    void onlyAProcessThatWantsACoreAndGetsNoneIsStarved() throws IOException {
        RunQueues queues = new RunQueues(proc);
        List<Long> pids = List.of(1L, 2L, 3L, 4L);
        Duration period = Duration.ofSeconds(2);
        for (int pid = 1; pid <= 3; pid++) {
            thread(pid, 10, 0, 60_000);
        }
        assertThat(queues.starved(pids, period)).as("earlier waits").isZero();

        thread(1, 10, 1, 60_500); // idle
        thread(2, 10, 400, 64_000); // busy
        thread(3, 10, 100, 64_000); // starved; process 4 has ended
        assertThat(queues.starved(pids, period)).isOne();
        assertThat(queues.starved(pids, period)).isZero();
    }
}
