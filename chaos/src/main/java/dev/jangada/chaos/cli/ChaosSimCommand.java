package dev.jangada.chaos.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.simulator.Campaign;
import dev.jangada.simulator.Shrinker;
import dev.jangada.simulator.Simulation;
import dev.jangada.simulator.schedule.Schedule;
import dev.jangada.simulator.schedule.ScheduleFormat;
import dev.jangada.simulator.schedule.ScheduleGenerator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code jangada chaos sim} command, which runs the deterministic simulator. */
@Command(
        name = "sim",
        description = {
            "Simulate a whole cluster under random faults, in one thread and on a virtual clock, and check"
                    + " its correctness after every event.",
            "The same seed gives the same run. The exit code is 0 only if all checks pass."
        })
final class ChaosSimCommand implements Callable<Integer> {
    private static final int SHRINK_RUNS = 3_000;
    private static final long MINUTE_NANOS = 60_000_000_000L;

    private final Terminal terminal;

    @Option(
            names = "--schedules",
            paramLabel = "N",
            description = "Number of schedules (default: 1000; 1 with --seed).")
    private long schedules;

    @Option(names = "--seed", paramLabel = "N", description = "The first seed (default: 1).")
    private long seed;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            description =
                    "SAFETY: faults never stop. LIVENESS: faults stop, and every job must end. Default: alternate.")
    private Schedule.@Nullable Mode mode;

    @Option(
            names = "--minutes",
            paramLabel = "M",
            description = "Run for this long instead of a fixed number of schedules.")
    private double minutes;

    @Option(names = "--shrink", description = "Minimize a failing schedule.")
    private boolean isShrinking;

    @Option(names = "--save", paramLabel = "FILE", description = "Write a failing schedule to this file.")
    private @Nullable Path save;

    @Option(names = "--trace", description = "Print the events of a failing schedule, or of a single seed.")
    private boolean isTracing;

    @Option(
            names = "--repeat-every",
            paramLabel = "N",
            description = "Run one in N schedules twice to check determinism (default: 10).")
    private int repeatEvery = 10;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "A saved schedule to run instead of generated ones.")
    private @Nullable Path file;

    ChaosSimCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        ((Logger) LoggerFactory.getLogger("dev.jangada.master")).setLevel(Level.OFF);
        Campaign campaign = new Campaign(repeatEvery);
        Optional<Campaign.Failure> failure = run(campaign);
        if (failure.isPresent()) {
            printFailure(failure.get());
        } else if (isTracing && campaign.runs() == 1) {
            Simulation.run(firstSchedule(), Simulation.Inspection.VERBOSE)
                    .lines()
                    .forEach(terminal.out()::println);
        }
        campaign.report(terminal.out()::println);
        return failure.isPresent() ? 1 : 0;
    }

    private Optional<Campaign.Failure> run(Campaign campaign) throws IOException {
        if (file != null) {
            return campaign.run(firstSchedule());
        }
        long first = firstSeed();
        long count = schedules > 0 ? schedules : seed == 0 ? 1_000 : 1;
        long end = System.nanoTime() + (long) (minutes * MINUTE_NANOS);
        Optional<Campaign.Failure> failure = Optional.empty();
        for (long next = first; failure.isEmpty(); next++) {
            boolean isOver = minutes > 0 ? System.nanoTime() > end : next >= first + count;
            if (isOver) {
                break;
            }
            failure = campaign.run(generated(next));
        }
        return failure;
    }

    private long firstSeed() {
        return seed == 0 ? 1 : seed;
    }

    private Schedule firstSchedule() throws IOException {
        Path saved = file;
        return saved == null ? generated(firstSeed()) : ScheduleFormat.read(Files.readString(saved));
    }

    private Schedule generated(long from) {
        return ScheduleGenerator.generate(from, mode == null ? Schedule.Mode.of(from) : mode);
    }

    private void printFailure(Campaign.Failure failure) throws IOException {
        Schedule schedule = failure.schedule();
        terminal.out()
                .println("FAILED --seed " + schedule.seed() + " --mode " + schedule.mode() + ", "
                        + BuildVersion.current() + ", configuration " + schedule.configuration());
        terminal.out().println(failure.violation().getMessage());
        if (isShrinking) {
            schedule = Shrinker.shrink(failure, SHRINK_RUNS);
            terminal.out().println("the smallest schedule that fails the same check:");
            terminal.out().print(ScheduleFormat.write(schedule));
        }
        Simulation.Result result = Simulation.run(schedule, Simulation.Inspection.VERBOSE);
        if (isTracing) {
            result.lines().forEach(terminal.out()::println);
        }
        Path target = save;
        if (target != null) {
            String text = "# " + result.violation().map(Throwable::getMessage).orElse("") + "\n# found by "
                    + BuildVersion.current() + "\n" + ScheduleFormat.write(schedule);
            Files.write(target, List.of(text.stripTrailing()), StandardCharsets.UTF_8);
            terminal.printMessage("saved to " + target);
        }
    }
}
