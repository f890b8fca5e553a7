package dev.jangada.worker.executor.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.worker.TestJobs;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CrashAttributionTest {
    private static final AttemptRef WAITS = TestJobs.map(0);

    private static CrashAttribution beforeAnyBegan(int exitCode, @Nullable String stray) {
        return CrashAttribution.of(new ChildDeath(exitCode, null, stray, 1 << 20, 1), Set.of(WAITS), Set.of());
    }

    /** Exits like the child of a worker whose installation was moved. The job is not at fault. */
    @Test
    void anExecutorThatDoesNotStartIsTheWorkersFault() {
        CrashAttribution died = beforeAnyBegan(1, null);

        assertThat(died.kind(WAITS)).contains(FailureKind.ENVIRONMENT);
        assertThat(died.message(WAITS))
                .contains("exit code 1 before it ran any of the job's code", "restart the worker")
                .doesNotContain("user code");
    }

    @Test
    void earlyExitIsReportedWithItsCause() {
        assertThat(beforeAnyBegan(137, null).message(WAITS)).contains("SIGKILL", "the host ran out of memory");
        assertThat(beforeAnyBegan(137, "Picked up").message(WAITS)).contains("\"Picked up\"");
    }

    @Test
    void signalAtTheEndOfAnAllocationIsNobodysFault() {
        CrashAttribution died =
                CrashAttribution.of(new ChildDeath(143, null, null, 1 << 20, 1), Set.of(WAITS), Set.of(WAITS));

        assertThat(died.kind(WAITS)).isEmpty();
        assertThat(died.message(WAITS)).contains("SIGTERM");
    }

    @Test
    void haltOfUserCodeIsTheJobsFault() {
        CrashAttribution died =
                CrashAttribution.of(new ChildDeath(1, null, null, 1 << 20, 1), Set.of(WAITS), Set.of(WAITS));

        assertThat(died.kind(WAITS)).contains(FailureKind.EXECUTOR_DIED);
        assertThat(died.message(WAITS)).contains("user code called Runtime.halt");
    }
}
