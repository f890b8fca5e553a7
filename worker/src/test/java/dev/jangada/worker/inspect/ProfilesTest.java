package dev.jangada.worker.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.protocol.v1.AttemptProfile;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.ProfileFrame;
import dev.jangada.protocol.v1.ProfileQuery;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Timeouts;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import jdk.jfr.FlightRecorder;
import org.junit.jupiter.api.Test;

class ProfilesTest {

    private final ProfileStore store = new ProfileStore();
    private final JobDescription job = JobDescription.newBuilder()
            .setJob("job-1")
            .setClusterIncarnation("one")
            .build();
    private final AttemptRef attempt =
            AttemptRef.newBuilder().setJob("job-1").setStage(TaskStage.MAP).build();

    private List<String> frames(String incarnation, int entry) {
        return store
                .find(ProfileQuery.newBuilder()
                        .setJob("job-1")
                        .setClusterIncarnation(incarnation)
                        .setEntry(entry)
                        .setMaxFrames(5_000)
                        .build())
                .getFramesList()
                .stream()
                .map(ProfileFrame::getName)
                .toList();
    }

    @Test
    void runningAttemptReportsWhereItWaits() {
        store.accept(List.of(job));
        try (Profiler profiler = new Profiler(store::add)) {
            Profiler.Watch watch = profiler.watch(job, attempt);
            await().pollInSameThread()
                    .atMost(Timeouts.MEDIUM)
                    .until(() -> !frames("one", 0).isEmpty());
            watch.close();
        }
        assertThat(frames("one", 0)).anyMatch(name -> name.contains("runningAttemptReportsWhereItWaits"));
        assertThat(frames("another", 0)).isEmpty();
    }

    private static boolean isRecording() {
        return FlightRecorder.isInitialized()
                && !FlightRecorder.getFlightRecorder().getRecordings().isEmpty();
    }

    @Test
    @Slow
    void recorderStartsBecauseOfCpuTimeAndNotElapsedTime() {
        CompletableFuture<AttemptProfile> report = new CompletableFuture<>();
        try (Profiler profiler = new Profiler(report::complete, Duration.ofMillis(500))) {
            Profiler.Watch watch = profiler.watch(job, attempt);
            // The first report comes after two seconds.
            assertThat(report).succeedsWithin(Timeouts.MEDIUM);
            assertThat(isRecording()).isFalse();
            await().pollInSameThread().atMost(Timeouts.MEDIUM).until(() -> {
                assertThat(BigInteger.ONE.shiftLeft(512).nextProbablePrime()).isPositive();
                return isRecording();
            });
            watch.close();
        }
    }

    @Test
    void storeIsBoundedAndKeepsTheNewestStepsAndTheLongestFrames() {
        store.accept(List.of(job));
        for (int report = 0; report < 600; report++) {
            AttemptProfile.Builder samples =
                    AttemptProfile.newBuilder().setAttempt(attempt).setEntry(1 + report / 6);
            samples.getProfileBuilder().addFramesBuilder().setName("hot").setMillis(1_000);
            samples.getProfileBuilder()
                    .addFramesBuilder()
                    .setName("no caller")
                    .setDepth(7)
                    .setMillis(Long.MAX_VALUE);
            for (int frame = 0; frame < 900; frame++) {
                samples.getProfileBuilder()
                        .addFramesBuilder()
                        .setName(report + "." + frame)
                        .setMillis(1);
            }
            store.add(samples.build());
            assertThat(store.frames()).isLessThanOrEqualTo(ProfileStore.MAX_FRAMES);
        }
        assertThat(frames("one", 1)).isEmpty();
        assertThat(frames("one", 100))
                .startsWith("hot")
                .doesNotContain("no caller")
                .hasSizeLessThanOrEqualTo(ProfileStore.MAX_FRAMES_PER_STEP);
    }
}
