package dev.jangada.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.hook.Hook.Position;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a publisher that hangs, ignores interrupts, and occupies the only slot of the cluster. */
@Tag("processes")
class HungStorageIT {
    private static final String SWAP = "dev.jangada.storage.local.LocalPublication#swap";

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(1, 1).slots(1).inProcess();

    private final String worker = cluster.workers().get(0);

    private static Job job(String output) throws IOException {
        Path input = Files.writeString(cluster.data().resolve(output + ".txt"), "some words\n");
        return Job.builtIn("wordcount").input(input).output(cluster.data().resolve(output));
    }

    private static JobStatus end(JobHandle job) {
        cluster.awaitThat(job.id() + " has ended", () -> job.status().state().isTerminal());
        return job.status();
    }

    private void release(Hook... hooks) {
        List.of(hooks).forEach(hook -> cluster.release(worker, hook));
        cluster.unhook(worker);
    }

    @Test
    void jobThatIsCancelledAfterItsRenameSucceeds() throws IOException {
        Hook renamed = Hook.pause(SWAP, Position.EXIT);
        cluster.hook(worker, renamed);
        JobHandle job = cluster.client().submit(job("late"));
        cluster.awaitReached(worker, renamed);

        job.cancel("too late");

        assertThat(end(job).state()).isEqualTo(JobState.SUCCEEDED);
        assertThat(cluster.data().resolve("late/_SUCCESS")).exists();
        release(renamed);
    }

    @Test
    @LongForm
    void publishingAndCleanupTimeOutAndFreeTheSlot() throws IOException {
        Hook publish = Hook.pause(SWAP, Position.ENTRY);
        Hook cleanup = Hook.pause("dev.jangada.storage.local.LocalOutputArea#abort", Position.ENTRY);
        cluster.hook(worker, publish);
        cluster.hook(worker, cleanup);
        JobHandle job = cluster.client()
                .submit(job("hung").attemptTimeout(Duration.ofSeconds(5)).attempts(1));

        JobStatus status = end(job);

        assertThat(status.state()).isEqualTo(JobState.FAILED);
        assertThat(status.reason()).contains("may have been published", "check that the storage of the output answers");
        cluster.unhook(worker);
        assertThat(end(cluster.client().submit(job("next"))).state()).isEqualTo(JobState.SUCCEEDED);
        release(publish, cleanup);
    }
}
