package dev.jangada.chaos.run;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A chaos run with a fixed seed, and with the kinds of fault that make it perform every check. */
@LongForm
class ChaosRunIT {
    private static final long SEED = 3;

    @TempDir
    private Path directory = Path.of("");

    @Test
    void everyCheckHoldsInAShortRun() throws Exception {
        Tool.STRACE.require();
        Set<FaultKind> kinds = EnumSet.of(
                FaultKind.KILL,
                FaultKind.PAUSE,
                FaultKind.PARTITION,
                FaultKind.FSYNC_ERROR,
                FaultKind.IO_ERROR,
                FaultKind.CORRUPT);
        ChaosRun.Plan plan = new ChaosRun.Plan(SEED, Duration.ofSeconds(45), kinds, 2, Duration.ofMinutes(2));
        SeededRun.assertPasses(plan, directory, EnumSet.allOf(Check.class));
    }
}
