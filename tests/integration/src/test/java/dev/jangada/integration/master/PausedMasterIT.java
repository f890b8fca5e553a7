package dev.jangada.integration.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.integration.support.ServerGroup;
import dev.jangada.testsupport.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a pause of a master's process costs only its own time. */
@Tag("processes")
class PausedMasterIT {
    @Test
    void onlyMasterKeepsItsTermAfterAPause(@TempDir Path directory) {
        try (ServerGroup group = ServerGroup.founded(directory, 1, 0);
                Jangada client = Jangada.connect(group.api())) {
            client.submit(Job.builtIn("noop"));
            group.signal("m1", "STOP");
            for (int calls = 0; calls < 2; calls++) {
                assertThat(group.seenBy("m1")).as("each call waits 1.5 s").isEmpty();
            }
            group.signal("m1", "CONT");
            client.submit(Job.builtIn("noop"));

            await().during(Duration.ofSeconds(2))
                    .atMost(Timeouts.SHORT)
                    .until(() -> client.masters().masters().get(0).role().equals("LEADER"));
            assertThat(client.masters().masters().get(0).term()).isOne();
        }
    }
}
