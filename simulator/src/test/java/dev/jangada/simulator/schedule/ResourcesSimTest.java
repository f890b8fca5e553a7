package dev.jangada.simulator.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.simulator.Campaign;
import dev.jangada.testsupport.Slow;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Runs random schedules in which every job needs GPUs. */
@Slow
class ResourcesSimTest {
    private static final long SEED = Long.getLong("sim.seed", 1L);
    private static final long SCHEDULES = Long.getLong("sim.schedules", 40L);

    @Test
    void noWorkerIsOversubscribedAndEveryJobEnds() {
        System.out.println("seed " + SEED);
        Campaign campaign = new Campaign(0);
        for (long seed = SEED; seed < SEED + SCHEDULES; seed++) {
            Schedule plain = ScheduleGenerator.generate(seed, Schedule.Mode.of(seed));
            Map<RandomFault, Double> rates = new TreeMap<>(plain.rates());
            rates.put(RandomFault.NEEDS_RESOURCES, 1.0);
            Schedule schedule = new Schedule(
                    seed,
                    plain.mode(),
                    plain.masters(),
                    plain.slots(),
                    plain.hosts(),
                    plain.snapshotEvery(),
                    plain.jobs(),
                    plain.faults(),
                    rates,
                    Map.of(),
                    false);
            assertThat(campaign.run(schedule).map(Campaign.Failure::violation))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }
}
