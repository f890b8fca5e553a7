package dev.jangada.integration.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.mutant.Mutant;
import dev.jangada.testsupport.mutant.MutantLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Plants a bug in each rule of the commit to Iceberg and PostgreSQL, and requires that its test fails. */
class CommitMutantsIT {
    private static final Path ROOT = Path.of("../..");

    static Stream<Named<Mutant>> mutants() throws IOException {
        return Mutant.read(Files.readString(Path.of("src/test/resources/commit-mutants.txt"))).stream()
                .map(mutant -> Named.of(mutant.name(), mutant));
    }

    @Test
    void everyMutantStillFitsTheSource() throws IOException {
        for (Named<Mutant> mutant : mutants().toList()) {
            assertThat(Mutant.sources(ROOT, List.of(mutant.getPayload()))).isNotEmpty();
        }
    }

    @LongForm
    @ParameterizedTest
    @MethodSource("mutants")
    void mutantIsCaught(Mutant mutant) throws IOException {
        TestExecutionSummary result = run(mutant.breaks(), MutantLoader.compile(Mutant.sources(ROOT, List.of(mutant))));

        assertThat(result.getTestsFailedCount()).isOne();
        assertThat(result.getFailures().getFirst().getException()).isInstanceOf(AssertionError.class);
    }

    @LongForm
    @Test
    void copyWithoutABugPasses() {
        for (String test : List.of("iceberg.IcebergCommitIT", "jdbc.JdbcCommitIT")) {
            assertThat(run(test + "#appendsDoNotConflict", Map.of()).getTestsSucceededCount())
                    .isOne();
        }
    }

    private static TestExecutionSummary run(String test, Map<String, byte[]> changed) {
        MutantLoader planted = new MutantLoader(
                name -> name.startsWith("dev.jangada.") && !name.startsWith("dev.jangada.testsupport."), changed);
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(planted);
        try {
            // The build must neither select nor count this test.
            LauncherFactory.create(LauncherConfig.builder()
                            .enablePostDiscoveryFilterAutoRegistration(false)
                            .enableTestExecutionListenerAutoRegistration(false)
                            .build())
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(
                                            DiscoverySelectors.selectMethod(planted, "dev.jangada.integration." + test))
                                    .build(),
                            results);
        } finally {
            Thread.currentThread().setContextClassLoader(own);
        }
        return results.getSummary();
    }
}
