package dev.jangada.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Tier;
import dev.jangada.testsupport.mutant.Mutant;
import dev.jangada.testsupport.mutant.MutantLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.slf4j.LoggerFactory;

/**
 * Tests that the checks detect bugs. It plants each mutant from {@code mutants.txt} and searches for it with the
 * simulator and the command fuzzer.
 *
 * <p>With {@code -Dmutants.full=true} it searches longer, also plants all pairs, and rewrites the table in
 * {@code mutant-results.md}.
 */
@Slow
class MutantsSimTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path PAGE = Path.of("src/test/resources/mutant-results.md");
    private static final long WALKS = 120;
    private static final long SCHEDULES = 120;
    private static final long FULL_WALKS = 240;
    private static final long FULL_SCHEDULES = 240;
    private static final Map<String, Long> WALK_SEEDS = MutantTable.firstSeeds(PAGE, FuzzerTrial.class);
    private static final Map<String, Long> SCHEDULE_SEEDS = MutantTable.firstSeeds(PAGE, SimulatorTrial.class);

    /** While SLF4J initializes, it gives other threads a substitute logger, whose level a trial cannot set. */
    @BeforeAll
    static void initializeLogging() {
        LoggerFactory.getILoggerFactory();
    }

    /** The short form plants only some of them. */
    @Test
    void everyMutantIsCaught() throws IOException {
        List<Mutant> all = mutants();
        List<String> missed = IntStream.range(0, all.size())
                .parallel() // Each mutant has its own class loader.
                .filter(index -> Tier.isLongForm() || index % 6 == 0)
                .mapToObj(all::get)
                .filter(mutant -> !isCaught(mutant))
                .map(Mutant::name)
                .toList();
        assertThat(missed).as("mutants that no check catches").isEmpty();
    }

    @Test
    void everyMutantStillFitsTheSource() throws IOException {
        for (Mutant mutant : mutants()) {
            assertThat(Mutant.sources(ROOT, List.of(mutant))).as(mutant.name()).isNotEmpty();
        }
    }

    private static boolean isCaught(Mutant mutant) {
        try {
            return caught(mutant.isMasked() ? List.of(mutant, mask(mutant)) : List.of(mutant))
                    .isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot plant " + mutant.name(), e);
        }
    }

    /** Slow, because it must find every check that catches the mask alone. */
    @Test
    @LongForm
    void maskedMutantIsCaughtByACheckThatDoesNotSeeItsMask() throws IOException {
        for (Mutant mutant : mutants().stream().filter(Mutant::isMasked).toList()) {
            assertThat(unmasked(mutant)).as(mutant.name()).isPresent();
        }
    }

    @Test
    void unmodifiedCodePassesTheFuzzer() {
        assertThat(new FuzzerTrial().apply(Trial.seeds(WALKS / 2), Set.of())).isEmpty();
    }

    @Test
    void pageListsEveryMutant() throws IOException {
        String table = MutantTable.tableOf(Files.readString(PAGE));
        assertThat(table.lines().filter(line -> line.startsWith("| `")).map(line -> line.split("`")[1]))
                .as("regenerate the table with -Dmutants.full=true")
                .containsExactlyElementsOf(mutants().stream().map(Mutant::name).toList());
    }

    @Test
    @EnabledIfSystemProperty(named = "mutants.full", matches = "true")
    void everyPairIsCaught() throws IOException {
        List<Mutant> all = mutants();
        MutantTable table = new MutantTable();
        for (Mutant mutant : all) {
            MutantLoader planted = new Trial(List.of(mutant), ROOT).plant();
            System.out.println(table.single(
                    mutant,
                    Trial.detect(planted, SimulatorTrial.class, FULL_SCHEDULES),
                    Trial.detect(planted, FuzzerTrial.class, FULL_WALKS),
                    mutant.isMasked() ? unmasked(mutant) : Optional.empty()));
        }
        for (int i = 0; i < all.size(); i++) {
            for (int j = i + 1; j < all.size(); j++) {
                List<Mutant> pair = List.of(all.get(i), all.get(j));
                if (isApart(pair)) {
                    System.out.println(table.pair(pair, caughtInTheEnd(pair)));
                }
            }
        }
        Files.writeString(PAGE, table.into(Files.readString(PAGE)), StandardCharsets.UTF_8);
        assertThat(table.missed()).as("mutants that no check catches").isEmpty();
    }

    /** Returns whether the two mutants change different text. */
    private static boolean isApart(List<Mutant> pair) {
        try {
            Mutant.sources(ROOT, pair);
            return true;
        } catch (IllegalStateException | IOException e) {
            return false;
        }
    }

    /** Searches longer if necessary, because one bug may hide the other from most schedules. */
    private static Optional<Trial.Detection> caughtInTheEnd(List<Mutant> pair) throws IOException {
        Optional<Trial.Detection> soon = caught(pair);
        return soon.isPresent()
                ? soon
                : Trial.detect(new Trial(pair, ROOT).plant(), SimulatorTrial.class, FULL_SCHEDULES);
    }

    private static Optional<Trial.Detection> caught(List<Mutant> mutants) throws IOException {
        return caught(mutants, Set.of());
    }

    private static Optional<Trial.Detection> caught(List<Mutant> mutants, Set<String> except) throws IOException {
        MutantLoader planted = new Trial(mutants, ROOT).plant();
        List<Long> walks = known(mutants, WALK_SEEDS);
        List<Long> schedules = known(mutants, SCHEDULE_SEEDS);
        Supplier<Optional<Trial.Detection>> byLeader =
                () -> Trial.detect(planted, FuzzerTrial.class, Trial.seeds(WALKS), except);
        Supplier<Optional<Trial.Detection>> bySimulator =
                () -> Trial.detect(planted, SimulatorTrial.class, Trial.seeds(SCHEDULES), except);
        boolean isLeftToSimulator = walks.isEmpty() && !schedules.isEmpty();
        // Try the seeds from the table first. Most of them still catch their mutant.
        Optional<Trial.Detection> soon = Trial.detect(planted, FuzzerTrial.class, walks, except)
                .or(() -> Trial.detect(planted, SimulatorTrial.class, schedules, except))
                .or(() -> Trial.detect(planted, SimulatorTrial.class, List.of(Trial.Detector.SAVED), except));
        if (soon.isPresent()) {
            return soon;
        }
        Optional<Trial.Detection> late =
                (isLeftToSimulator ? bySimulator : byLeader).get().or(isLeftToSimulator ? byLeader : bySimulator);
        if (mutants.size() == 1 && except.isEmpty()) {
            late.ifPresent(found -> System.out.printf(
                    "`%s` is no longer caught by its seeds in %s; it is now caught by: %s, %d%n",
                    mutants.get(0).name(), PAGE.getFileName(), found.check(), found.runs()));
        }
        return late;
    }

    private static List<Long> known(List<Mutant> mutants, Map<String, Long> seeds) {
        return mutants.stream()
                .flatMap(mutant -> Stream.ofNullable(seeds.get(mutant.name())))
                .toList();
    }

    /** Returns a check that catches a masked mutant together with its mask, but never catches the mask alone. */
    private static Optional<Trial.Detection> unmasked(Mutant mutant) throws IOException {
        Mutant mask = mask(mutant);
        Set<String> ofMask = new HashSet<>();
        Optional<Trial.Detection> alone = caught(List.of(mask));
        while (alone.isPresent()) {
            ofMask.add(alone.get().check());
            alone = caught(List.of(mask), ofMask);
        }
        return caught(List.of(mutant, mask), ofMask);
    }

    private static List<Mutant> mutants() throws IOException {
        return Mutant.read(Files.readString(Path.of("src/test/resources/mutants.txt")));
    }

    private static Mutant mask(Mutant mutant) throws IOException {
        String name = mutant.mask().orElseThrow();
        return mutants().stream()
                .filter(other -> other.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
