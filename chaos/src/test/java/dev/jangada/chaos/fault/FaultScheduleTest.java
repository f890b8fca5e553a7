package dev.jangada.chaos.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FaultScheduleTest {
    /** The nth kind has n variants. */
    private static final List<Variant> VARIANTS = Stream.of(FaultKind.values())
            .flatMap(kind -> IntStream.rangeClosed(0, kind.ordinal())
                    .mapToObj(n -> new Variant(kind, "v" + n, (random, roles) -> Optional.empty())))
            .toList();

    private static List<PlannedFault> first(int number, long seed) {
        FaultSchedule schedule = new FaultSchedule(seed, VARIANTS, EnumSet.allOf(FaultKind.class));
        return Stream.generate(schedule::next).limit(number).toList();
    }

    @Test
    void aSeedDeterminesTheSchedule() {
        assertThat(first(100, 5)).isEqualTo(first(100, 5)).isNotEqualTo(first(100, 6));
    }

    @Test
    void aRoundStartsWithEveryKindAndHasEveryVariantOnce() {
        int size = VARIANTS.size();
        List<Variant> faults =
                first(3 * size, 1).stream().map(PlannedFault::variant).toList();
        for (int start = 0; start < faults.size(); start += size) {
            List<Variant> round = faults.subList(start, start + size);
            assertThat(round).containsExactlyInAnyOrderElementsOf(VARIANTS);
            assertThat(round.subList(0, FaultKind.values().length))
                    .extracting(Variant::kind)
                    .containsExactlyInAnyOrder(FaultKind.values());
        }
    }

    @Test
    void onlyTheRequestedKindsAreScheduled() {
        FaultSchedule schedule = new FaultSchedule(1, VARIANTS, EnumSet.of(FaultKind.PAUSE));
        assertThat(Stream.generate(schedule::next).limit(20))
                .allMatch(fault -> fault.variant().kind() == FaultKind.PAUSE);
        assertThatThrownBy(() -> new FaultSchedule(1, List.of(), EnumSet.of(FaultKind.PAUSE)))
                .hasMessageContaining("at least one kind");
    }

    @Test
    void theSameChoiceHitsTheSameNodes() {
        Roles roles = new Roles(Optional.of("m2"), List.of("m1", "m3"), List.of("w1", "w2"));
        PlannedFault fault = first(1, 9).get(0);
        assertThat(roles.master(new Random(fault.seed()))).isEqualTo(roles.master(new Random(fault.seed())));
        assertThat(roles.worker(new Random(fault.seed()))).isEqualTo(roles.worker(new Random(fault.seed())));
        assertThat(first(50, 3).stream().map(each -> roles.master(new Random(each.seed()))))
                .contains("m1", "m2", "m3");
    }

    @Test
    void everySeedOpensWithTheKillsOfTheLeaderAndOfAWorker() {
        List<Variant> kills = Stream.of("leader", "follower", "worker")
                .map(name -> new Variant(FaultKind.KILL, name, (random, roles) -> Optional.empty()))
                .toList();
        for (int seed = 0; seed < 20; seed++) {
            assertThat(new FaultSchedule(seed, kills, EnumSet.allOf(FaultKind.class)).opening())
                    .extracting(fault -> fault.variant().name())
                    .containsExactly("leader", "worker");
        }
    }

    @Test
    void aVariantCanHaveItsOwnDuration() {
        List<Variant> one = List.of(VARIANTS.get(0).lasting(Duration.ofMinutes(2)));
        assertThat(new FaultSchedule(1, one, EnumSet.allOf(FaultKind.class))
                        .next()
                        .duration())
                .hasMinutes(2);
    }

    @Test
    void aFaultGoesToABusyWorkerAndNamesTheRoles() {
        Roles roles = new Roles(Optional.of("m2"), List.of("m1", "m3"), List.of("w1", "w2"), List.of("w2"));
        assertThat(first(20, 3))
                .allSatisfy(fault ->
                        assertThat(roles.worker(new Random(fault.seed()))).hasValue("w2"));
        assertThat(roles.explain(new Injection("m2 is killed", Impact.on("m2"), Healing.NONE)))
                .isEqualTo("m2 is killed (m2 was the leader)");
        assertThat(roles.explain(new Injection("w1 is killed", Impact.on("w1"), Healing.NONE)))
                .isEqualTo("w1 is killed");
    }

    @Test
    void kindsAreReadByTheirNames() {
        assertThat(FaultKind.parse("kill, disk-full")).containsExactly(FaultKind.KILL, FaultKind.DISK_FULL);
        assertThatThrownBy(() -> FaultKind.parse("kill,fire"))
                .hasMessageContaining("'fire' is not a kind of fault")
                .hasMessageContaining("power-cut");
    }
}
