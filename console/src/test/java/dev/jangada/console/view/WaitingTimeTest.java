package dev.jangada.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.command.Command;
import dev.jangada.core.state.Job;
import dev.jangada.master.leader.SampleCluster;
import org.junit.jupiter.api.Test;

class WaitingTimeTest {
    @Test
    void currentPauseCountsAsWaiting() {
        SampleCluster cluster = new SampleCluster();
        Job job = cluster.jobWithMaps(2, 1);
        cluster.pass(1_000);
        cluster.apply(new Command.PauseJob(job.id()));
        cluster.pass(60_000);

        assertThat(new StepsView(job, cluster.now()).waitingMillis()).contains(61_000L);
    }
}
