package dev.jangada.simulator;

import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.schedule.Schedule;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs many schedules and accumulates their statistics and coverage. Not thread-safe. */
public final class Campaign {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Coverage.Counts coverage = new Coverage.Counts();
    private final int repeatEvery;
    private long runs;
    private long events;
    private long entries;
    private long jobsEnded;
    private long nanos;
    private long traces;
    private long cpuNanos;

    /**
     * Creates a campaign.
     *
     * @param repeatEvery one in this many schedules is run a second time with thorough checks, and both runs must have
     *     the same trace; 0 disables this
     */
    public Campaign(int repeatEvery) {
        this.repeatEvery = repeatEvery;
    }

    /**
     * A schedule that violated a check.
     *
     * @param schedule the schedule
     * @param violation the first violation
     */
    public record Failure(Schedule schedule, Violation violation) {}

    /** Runs one schedule and returns its failure, if any. */
    public Optional<Failure> run(Schedule schedule) {
        long begin = System.nanoTime();
        long cpuBegin = THREADS.getCurrentThreadCpuTime();
        Simulation.Result result = Simulation.run(schedule);
        runs++;
        events += result.events();
        entries += result.entries();
        jobsEnded += result.jobsEnded();
        coverage.add(result.coverage());
        traces = EventQueue.mix(traces ^ result.trace());
        Optional<Violation> violation = result.violation();
        if (violation.isEmpty() && repeatEvery > 0 && runs % repeatEvery == 0) {
            Simulation.Result again = Simulation.run(schedule, Simulation.Inspection.THOROUGH);
            violation = again.violation();
            if (violation.isEmpty() && again.trace() != result.trace()) {
                violation = Optional.of(new Violation(
                        SimCheck.SAME_TRACE, "two runs differ: " + result.trace() + " and " + again.trace()));
            }
        }
        nanos += System.nanoTime() - begin;
        cpuNanos += THREADS.getCurrentThreadCpuTime() - cpuBegin;
        return violation.map(found -> new Failure(schedule, found));
    }

    /** Returns the coverage of all runs so far. */
    public Coverage.Counts coverage() {
        return coverage;
    }

    /** Returns the number of schedules run. */
    public long runs() {
        return runs;
    }

    /** Prints the statistics and the coverage counts. */
    public void report(Consumer<String> line) {
        double seconds = nanos / 1e9;
        line.accept(String.format(
                "%,d schedules in %.1f s (%.0f/s; %.0f per CPU second): %,d events, %,d log entries,"
                        + " %,d jobs ended",
                runs,
                seconds,
                runs / Math.max(seconds, 1e-9),
                runs / Math.max(cpuNanos / 1e9, 1e-9),
                events,
                entries,
                jobsEnded));
        line.accept("  combined trace hash: " + Long.toHexString(traces));
        for (Coverage branch : Coverage.values()) {
            line.accept(String.format("  %-36s %,d", branch, coverage.of(branch)));
        }
    }
}
