package dev.jangada.simulator.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.simulator.Campaign;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.testsupport.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Runs many jobs with long tasks and changing priorities on few slots. Nothing fails, so the shares must be enforced.
 */
@Slow
class ContentionSimTest {
    private static final long SEED = Long.getLong("sim.seed", 1L);
    private static final long SCHEDULES = Long.getLong("sim.schedules", 40L);

    @Test
    void sharesAreEnforcedAndEveryJobEnds() {
        System.out.println("ContentionSimTest: -Dsim.seed=" + SEED + " -Dsim.schedules=" + SCHEDULES);
        Campaign campaign = new Campaign(10);
        for (long seed = SEED; seed < SEED + SCHEDULES; seed++) {
            Schedule schedule = schedule(seed);
            assertThat(campaign.run(schedule).map(failure -> failure.violation().getMessage()))
                    .as(() -> ScheduleFormat.write(schedule))
                    .isEmpty();
        }
        assertThat(campaign.coverage().of(Coverage.ATTEMPT_PREEMPTED)).isPositive();
    }

    private static Schedule schedule(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<SimJobPlan> jobs = new ArrayList<>();
        List<SimFault> faults = new ArrayList<>();
        for (int i = 2 + random.nextInt(4); i >= 0; i--) {
            long at = random.nextLong(6 * EventQueue.SECOND);
            long cancelAt = random.nextInt(6) == 0 ? at + random.nextLong(6 * EventQueue.SECOND) : 0;
            // A budget of one loss would fail the job at once if a preemption were charged.
            SimJobPlan.Limits limits = new SimJobPlan.Limits(1 + random.nextInt(3), 1, random.nextBoolean(), 0, 0, 0);
            SimJobPlan job = new SimJobPlan(
                    i,
                    SimJobPlan.Kind.COUNT,
                    1 + random.nextInt(4),
                    1 + random.nextInt(2),
                    at,
                    cancelAt,
                    true,
                    limits,
                    1,
                    0,
                    false);
            jobs.add(random.nextInt(5) == 0 ? job.asRuntimeJob() : job);
            faults.add(new SimFault(
                    0, SimFault.Kind.LONG_JOB, i, random.nextInt(4) / 3, random.nextLong(5 * EventQueue.SECOND)));
            faults.add(new SimFault(
                    at + random.nextLong(3 * EventQueue.SECOND), SimFault.Kind.SET_PRIORITY, i, random.nextInt(4), 0));
        }
        List<Integer> slots = List.of(1 + random.nextInt(2), 1 + random.nextInt(3));
        return new Schedule(seed, Schedule.Mode.LIVENESS, 1, slots, 1, 0, jobs, faults, Map.of(), Map.of(), false);
    }
}
