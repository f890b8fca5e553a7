package dev.jangada.simulator;

import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.schedule.RandomFault;
import dev.jangada.simulator.schedule.Schedule;
import dev.jangada.simulator.schedule.ScheduleFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Minimizes a failing schedule. It removes faults, jobs, workers and masters for as long as the same check still fails.
 * Lists are reduced by delta debugging (Zeller and Hildebrandt, TSE 2002).
 */
public final class Shrinker {
    private final SimCheck check;
    private final int budget;
    private int runs;

    private Shrinker(SimCheck check, int budget) {
        this.check = check;
        this.budget = budget;
    }

    /**
     * Returns the smallest schedule found that fails the same check.
     *
     * @param budget the approximate maximum number of runs
     */
    public static Schedule shrink(Campaign.Failure failure, int budget) {
        return new Shrinker(failure.violation().check(), budget).shrink(failure.schedule());
    }

    private Schedule shrink(Schedule schedule) {
        Schedule smallest = explicit(schedule);
        for (String before = ""; !before.equals(ScheduleFormat.write(smallest)) && runs < budget; ) {
            before = ScheduleFormat.write(smallest);
            Schedule base = smallest;
            smallest = base.withFaults(minimize(base.faults(), base::withFaults));
            Schedule faulted = smallest;
            smallest = faulted.withJobs(minimize(faulted.jobs(), faulted::withJobs));
            Schedule fewer = smallest;
            List<Map.Entry<Long, RandomFault>> made =
                    new ArrayList<>(fewer.choices().entrySet());
            if (fewer.isExplicit()) {
                smallest = fewer.withChoices(map(minimize(made, some -> fewer.withChoices(map(some)))));
            }
            smallest = withFewerNodes(smallest);
        }
        return smallest;
    }

    private Schedule withFewerNodes(Schedule schedule) {
        Schedule smallest = schedule;
        while (smallest.workers() > 1) {
            Schedule fewer = smallest.withSlots(smallest.slots().subList(0, smallest.workers() - 1));
            if (!fails(fewer)) {
                break;
            }
            smallest = fewer;
        }
        while (smallest.masters() > 1) {
            Schedule fewer = smallest.withMasters(smallest.masters() == 5 ? 3 : 1);
            if (!fails(fewer)) {
                break;
            }
            smallest = fewer;
        }
        return smallest;
    }

    /** Replaces the fault rates with the list of random faults that occurred, if the schedule then still fails. */
    private Schedule explicit(Schedule schedule) {
        if (schedule.isExplicit()) {
            return schedule;
        }
        Schedule written = schedule.withChoices(
                new LinkedHashMap<>(Simulation.run(schedule).choices()));
        return fails(written) ? written : schedule;
    }

    private static Map<Long, RandomFault> map(List<Map.Entry<Long, RandomFault>> entries) {
        Map<Long, RandomFault> map = new LinkedHashMap<>();
        entries.forEach(entry -> map.put(entry.getKey(), entry.getValue()));
        return map;
    }

    private <T> List<T> minimize(List<T> all, Function<List<T>, Schedule> with) {
        List<T> kept = new ArrayList<>(all);
        int pieces = 2;
        while (!kept.isEmpty() && pieces <= kept.size() * 2 && runs < budget) {
            int size = Math.max(1, kept.size() / pieces);
            boolean isCut = false;
            for (int at = 0; at < kept.size() && runs < budget; ) {
                List<T> rest = new ArrayList<>(kept.subList(0, at));
                rest.addAll(kept.subList(Math.min(kept.size(), at + size), kept.size()));
                if (fails(with.apply(rest))) {
                    kept = rest;
                    isCut = true;
                } else {
                    at += size;
                }
            }
            if (size == 1 && !isCut) {
                break;
            }
            pieces *= 2;
        }
        return kept;
    }

    private boolean fails(Schedule schedule) {
        runs++;
        return Simulation.run(schedule)
                .violation()
                .filter(found -> found.check() == check)
                .isPresent();
    }
}
