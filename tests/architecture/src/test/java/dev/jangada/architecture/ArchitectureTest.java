package dev.jangada.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.EvaluationResult;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchitectureTest {
    private static final String FIXTURES = "dev.jangada.architecture.fixtures";

    private static final JavaClasses PRODUCT = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("dev.jangada");

    private static final JavaClasses BROKEN = new ClassFileImporter().importPackages(FIXTURES);

    private static final Map<String, ArchRule> RULES_FOR_BROKEN = new ArchitectureRules(FIXTURES).all();

    @TestFactory
    Stream<DynamicTest> productFollowsTheRules() {
        return new ArchitectureRules("dev.jangada")
                .all().entrySet().stream()
                        .map(rule -> DynamicTest.dynamicTest(
                                rule.getKey(),
                                () -> rule.getValue().allowEmptyShould(true).check(PRODUCT)));
    }

    @Test
    void everyModuleIsImported() {
        assertAll(Stream.of(
                        "api",
                        "testing",
                        "protocol",
                        "core",
                        "storage",
                        "engine",
                        "master",
                        "console",
                        "worker",
                        "client")
                .map(module -> () -> assertThat(PRODUCT.containPackage("dev.jangada." + module))
                        .as("classes of dev.jangada.%s were imported", module)
                        .isTrue()));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
                    api uses only its dependencies        | api.KnowsTheEngine
                    api has no dependencies               | api.BringsALibrary
                    formats uses only its dependencies    | formats.KnowsTheEngine
                    tables uses only its dependencies     | tables.KnowsTheEngine
                    common uses only its dependencies     | common.KnowsTheEngine
                    usercode uses only its dependencies   | usercode.KnowsTheEngine
                    pipe uses only its dependencies       | pipe.KnowsTheEngine
                    exec uses only its dependencies       | exec.KnowsTheEngine
                    sql uses only its dependencies        | sql.KnowsTheEngine
                    scripts uses only its dependencies    | scripts.KnowsTheEngine
                    hadoop uses only its dependencies     | hadoop.KnowsTheMaster
                    planner uses only its dependencies    | planner.KnowsTheEngine
                    no package cycles                     | chaos.KnowsBenchmarks
                    testing uses only its dependencies    | testing.KnowsTheEngine
                    protocol uses only its dependencies   | protocol.KnowsTheMaster
                    core uses only its dependencies       | core.KnowsTheEngine
                    core depends only on api              | core.BringsALibrary
                    storage uses only its dependencies    | storage.KnowsTheEngine
                    data uses only its dependencies       | data.KnowsTheEngine
                    security uses only its dependencies   | security.KnowsTheEngine
                    engine uses only its dependencies     | engine.KnowsTheWorker
                    engine has no network                 | engine.OpensASocket
                    master uses only its dependencies     | master.KnowsTheWorker
                    master has no console                 | master.UsesJetty
                    console uses only its dependencies    | console.KnowsTheWorker
                    worker uses only its dependencies     | worker.KnowsTheMaster
                    client uses only its dependencies     | client.KnowsChaos
                    embedded uses only its dependencies   | embedded.KnowsChaos
                    cli uses only its dependencies        | cli.KnowsChaos
                    simulator uses only its dependencies  | simulator.KnowsChaos
                    examples uses only its dependencies   | examples.KnowsTheEngine
                    chaos uses only its dependencies      | chaos.KnowsBenchmarks
                    benchmarks uses only its dependencies | benchmarks.KnowsTheConsole
                    Ratis in one package                  | master.UsesRatis
                    generated code in shells              | engine.UsesGeneratedCode
                    no Java serialization                 | worker.WritesObjects
                    nothing is Serializable               | worker.IsSerializable
                    masters load no user code             | master.OpensAJar
                    """)
    void violationIsReported(String rule, String fixture) {
        assertThat(violations(rule)).anyMatch(line -> line.contains(FIXTURES + "." + fixture));
    }

    @Test
    void theRatisPackageMayUseRatis() {
        assertThat(violations("Ratis in one package")).noneMatch(line -> line.contains("master.ratis"));
    }

    @Test
    void everyRuleHasAFixtureThatBreaksIt() {
        assertAll(RULES_FOR_BROKEN.keySet().stream()
                .map(rule -> () -> assertThat(violations(rule)).as(rule).isNotEmpty()));
    }

    @ParameterizedTest
    @CsvSource({
        "readsTheClock, currentTimeMillis",
        "readsTheInstant, java.time.Instant.now",
        "refersToTheInstant, java.time.Instant.now",
        "holdsAClock, java.time.Clock",
        "drawsARandom, java.util.Random",
        "drawsAUuid, randomUUID",
        "drawsFromMath, java.lang.Math.random",
        "startsAThread, java.lang.Thread",
        "locks, java.util.concurrent.locks.ReentrantLock",
        "opensAFile, java.nio.file.Files",
        "catchesIo, java.io.UncheckedIOException",
        "printsALine, java.lang.System.out",
        "logs, org.slf4j.Logger",
        "iteratesAHashMap, java.util.HashMap",
        "makesAHashMap, java.util.HashMap",
        "iteratesAHashSet, java.util.HashSet",
        "ordersByHash, java.util.Map.of",
        "copiesToHash, java.util.Map.copyOf",
        "variableSet, java.util.Set.of",
        "collectsToHash, java.util.stream.Collectors.toMap",
        "groupsToHash, java.util.stream.Collectors.groupingBy",
        "looksAtIdentity, identityHashCode",
        "goesParallel, parallelStream",
    })
    void impurityIsReported(String method, String what) {
        assertThat(violations("core is pure"))
                .anyMatch(line -> line.contains("core.Impure." + method) && line.contains(what));
    }

    @Test
    void pureCodeIsLeftAlone() {
        assertThat(violations("core is pure")).noneMatch(line -> line.contains("core.Pure"));
    }

    private static List<String> violations(String rule) {
        ArchRule wanted = RULES_FOR_BROKEN.get(rule);
        if (wanted == null) {
            throw new AssertionError("no rule is called '" + rule + "', only " + RULES_FOR_BROKEN.keySet());
        }
        EvaluationResult result = wanted.allowEmptyShould(true).evaluate(BROKEN);
        return result.getFailureReport().getDetails();
    }
}
