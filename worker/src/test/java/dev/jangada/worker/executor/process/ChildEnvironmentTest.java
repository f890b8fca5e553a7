package dev.jangada.worker.executor.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ChildEnvironmentTest {
    @Test
    void codeOfJobsFindsOnlyUsualAndNamedVariables() {
        Map<String, String> environment = new HashMap<>(Map.of(
                "PATH", "/bin", "LC_ALL", "C.UTF-8", "REGION", "north", "DATABASE_PASSWORD", "secret", "LCD", "1"));
        ChildEnvironment.filter(environment, Set.of("REGION"));
        assertThat(environment).containsOnlyKeys("PATH", "LC_ALL", "REGION");
    }
}
