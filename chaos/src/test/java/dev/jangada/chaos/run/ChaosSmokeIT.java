package dev.jangada.chaos.run;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.fault.FaultKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shortest chaos run. It has only the faults with which every run opens, and needs neither root nor a tool. */
@Tag("processes")
class ChaosSmokeIT {
    @Test
    void jobsSurviveAKilledLeaderAndAKilledWorker(@TempDir Path directory) throws Exception {
        ChaosRun.Plan plan = new ChaosRun.Plan(1, Duration.ZERO, Set.of(FaultKind.KILL), 1, Duration.ofMinutes(2));

        SeededRun.assertPasses(
                plan,
                directory,
                Set.of(Check.OUTPUT_CORRECT, Check.JOBS_KEPT, Check.REPLICAS_AGREE, Check.NOTHING_LEAKS));
    }
}
