package dev.jangada.integration.docs;

import dev.jangada.integration.support.SharedCluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the guide on schedulers. */
@ExtendWith(SharedCluster.class)
class SchedulersGuideIT {
    @Test
    void commandsRunAsWritten(@TempDir Path directory) throws Exception {
        new PageScript()
                .follow("docs/guides/schedulers.md")
                .add("test -e counts/2026-12-22/_SUCCESS")
                .run(directory, Map.of("JANGADA_MASTERS", SharedCluster.masters()));
    }
}
