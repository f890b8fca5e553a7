package dev.jangada.simulator;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.jangada.simulator.schedule.Schedule;
import dev.jangada.simulator.schedule.ScheduleGenerator;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Searches for a planted bug with the simulator. */
public final class SimulatorTrial implements Trial.Detector {
    private static final Collection<Schedule> SAVED_SCHEDULES =
            RegressionSimTest.saved().values();

    /** Called by reflection. */
    public SimulatorTrial() {}

    @Override
    public String apply(List<Long> seeds, Set<String> except) {
        ((Logger) LoggerFactory.getLogger("dev.jangada")).setLevel(Level.OFF);
        Campaign campaign = new Campaign(0);
        return seeds.stream()
                .flatMap(SimulatorTrial::schedules)
                .flatMap(schedule -> campaign.run(schedule).stream())
                .filter(failure -> !except.contains(failure.violation().check().name()))
                .map(failure -> failure.violation().check().name() + " "
                        + failure.schedule().seed())
                .findFirst()
                .orElse("");
    }

    /** Returns the saved schedules with this seed, and the schedule that the seed generates now. */
    private static Stream<Schedule> schedules(long seed) {
        Stream<Schedule> saved = SAVED_SCHEDULES.stream();
        return seed == SAVED
                ? saved
                : Stream.concat(
                        saved.filter(schedule -> schedule.seed() == seed),
                        Stream.of(ScheduleGenerator.generate(seed, Schedule.Mode.of(seed))));
    }
}
