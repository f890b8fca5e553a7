package dev.jangada.integration.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.JobExplanation;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.integration.jobs.SlowSteps;
import dev.jangada.integration.support.Parts;
import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests what pauses and restarts cost a job with several steps, and prints one line for each. {@code -Dpauses=7,30}
 * selects the lengths in seconds, and {@code -Dpaused=CLIENT} the victim.
 */
@Tag("processes")
class PausesIT {
    private static final int STEPS = 7;
    private static final int FAULT_IN_STEP = 6;

    /** One worker needs over 20 s to repeat five steps, so a worker that is paused for 30 s returns before that. */
    private static final Duration TASK_TIME = Duration.ofSeconds(2);

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(3, 2).slots(2);

    private static Map<String, String> parts = Map.of();
    private static int attempts;

    private enum Victim {
        WORKER,
        LEADER,
        CLIENT,
        MACHINE
    }

    @BeforeAll
    static void runUndisturbed() {
        JobStatus end = cluster.client().run(SlowSteps.to(cluster.data().resolve("undisturbed"), STEPS, Duration.ZERO));
        parts = Parts.of(cluster.data().resolve("undisturbed"));
        attempts = end.attempts().started();
    }

    /** Returns a job in which both workers hold results of a finished step. */
    private static JobHandle start(String name, Duration taskTime) {
        JobHandle job = cluster.submit(SlowSteps.to(cluster.data().resolve(name), STEPS, taskTime));
        cluster.awaitThat(
                "the job is in step " + FAULT_IN_STEP,
                () -> job.status()
                        .steps()
                        .filter(steps -> steps.number() >= FAULT_IN_STEP)
                        .isPresent());
        return job;
    }

    private static List<String> finish(String name, JobHandle job) {
        JobStatus end = job.await(Timeouts.LONG);
        assertThat(end.state()).isEqualTo(JobState.SUCCEEDED);
        assertThat(Parts.of(cluster.data().resolve(name))).isEqualTo(parts);
        List<JobExplanation.Event> history = job.explain().history();
        long unfinished = history.stream()
                .filter(event -> event.kind().startsWith("ATTEMPT_"))
                .count();
        long repeated = end.attempts().started() - attempts - unfinished;
        List<String> costs = new ArrayList<>(history.stream()
                .map(JobExplanation.Event::kind)
                .filter(List.of("OUTPUT_LOST", "STEPS_UNDONE", "OUTPUTS_RESTORED")::contains)
                .toList());
        System.out.printf(
                "PausesIT: %s: %d finished tasks repeated, %d attempts interrupted, %d s %s%n",
                name, repeated, unfinished, end.duration().orElseThrow().toSeconds(), costs);
        if (repeated != 0) {
            costs.add("REPEATED");
        }
        return costs;
    }

    static Stream<Arguments> pauses() {
        return Stream.of(System.getProperty("pauses", "3,7,30,120").split(","))
                .flatMap(seconds -> Stream.of(Victim.values())
                        .filter(victim -> victim.name().matches(System.getProperty("paused", ".*")))
                        .map(victim -> Arguments.of(victim, Integer.valueOf(seconds))));
    }

    private static List<String> pause(Victim victim, int seconds, Duration taskTime) {
        String name = victim + "-" + seconds + "s-" + taskTime.toMillis();
        if (victim == Victim.CLIENT) {
            // The client starts with the job, because the last steps may take less time than its JVM needs to start.
            JobHandle job = cluster.submit(SlowSteps.to(cluster.data().resolve(name), STEPS, taskTime));
            pauseClient(job, seconds);
            return finish(name, job);
        }
        JobHandle job = start(name, taskTime);
        List<String> nodes = switch (victim) {
            case WORKER -> List.of("w1");
            case LEADER -> List.of(cluster.leader());
            default -> cluster.cluster().nodes();
        };
        nodes.forEach(cluster::pause);
        // This is the length of the fault, and not a wait for anything.
        await().pollDelay(Duration.ofSeconds(seconds)).forever().until(() -> true);
        nodes.forEach(cluster::resume);
        return finish(name, job);
    }

    /** Pauses a command that waits for the job. It must still report the job's success. */
    private static void pauseClient(JobHandle job, int seconds) {
        String script = """
                jangada jobs watch %s --masters %s > log 2>&1 & client=$!
                until [ -s log ]; do sleep 0.1; done
                kill -STOP $client; sleep %d; kill -CONT $client
                wait $client || { cat log; exit 1; }
                """;
        new UserShell(cluster.data())
                .succeed("rm -f log; " + script.formatted(job.id(), cluster.masterAddresses(), seconds));
    }

    @ParameterizedTest
    @MethodSource("pauses")
    @LongForm
    void pauseRepeatsOnlyWhatWasComputedWhileAWorkerStayedAway(Victim victim, int seconds) throws Exception {
        List<String> costs = pause(victim, seconds, TASK_TIME);
        if (victim != Victim.WORKER || seconds <= 10) {
            assertThat(costs).isEmpty();
        } else if (seconds == 30) {
            assertThat(costs).contains("OUTPUTS_RESTORED");
        }
    }

    @Test
    void workerThatIsPausedForSevenSecondsRepeatsNoFinishedTask() throws Exception {
        assertThat(pause(Victim.WORKER, 7, Duration.ofMillis(300))).isEmpty();
    }

    @Test
    void restartOfAllWorkersRepeatsNoFinishedTask() {
        JobHandle job = start("restart", Duration.ofMillis(300));
        cluster.workers().forEach(cluster::kill);
        cluster.workers().forEach(cluster::start);
        assertThat(finish("restart", job)).isEmpty();
    }

    /** Prints the delay for the target in the documentation of fault tolerance. */
    @Test
    @LongForm
    void workerThatIsGoneIsGivenUp() {
        JobHandle job = start("gone", Duration.ofMillis(300));
        cluster.kill("w1");
        long killed = System.nanoTime();
        cluster.awaitThat(
                "the job rolls back", () -> job.status().steps().orElseThrow().restarts() > 0);
        System.out.printf("PausesIT: gave up after %d ms%n", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killed));
        assertThat(finish("gone", job)).contains("STEPS_UNDONE").doesNotContain("OUTPUTS_RESTORED");
    }
}
