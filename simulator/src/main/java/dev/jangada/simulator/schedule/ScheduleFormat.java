package dev.jangada.simulator.schedule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes schedules as text. Each item is on its own line, so that a file is easy to edit and compare. */
public final class ScheduleFormat {
    private static final String HEADER = "jangada-sim 1";
    /** The index of the optional step count in a job line. The optional checkpoint interval follows it. */
    private static final int STEPS_AT = 14;
    /** Replaces the step count in the line of a runtime job, which always has one step. */
    private static final String RUNTIME = "runtime";

    private ScheduleFormat() {}

    /** Returns {@code schedule} as text. */
    public static String write(Schedule schedule) {
        StringBuilder out = new StringBuilder(HEADER + "\n");
        line(out, "seed", schedule.seed());
        line(out, "mode", schedule.mode());
        line(out, "masters", schedule.masters());
        schedule.slots().forEach(slots -> line(out, "worker", slots));
        line(out, "machines", schedule.hosts());
        line(out, "snapshot-every", schedule.snapshotEvery());
        for (SimJobPlan job : schedule.jobs()) {
            SimJobPlan.Limits limits = job.limits();
            line(
                    out,
                    "job",
                    job.number(),
                    job.kind(),
                    job.maps(),
                    job.reduces(),
                    job.submitAt(),
                    job.cancelAt(),
                    job.publishes(),
                    limits.failureBudget(),
                    limits.lossBudget(),
                    limits.speculation(),
                    limits.attemptTimeoutMillis(),
                    limits.deadlineMillis(),
                    limits.skippableRecords()
                            + (job.steps() == 1 && job.checkpointMillis() == 0 ? "" : " " + job.steps())
                            + (job.checkpointMillis() == 0 ? "" : " " + job.checkpointMillis())
                            + (job.isRuntime() ? " " + RUNTIME : ""));
        }
        for (SimFault fault : schedule.faults()) {
            line(out, "fault", fault.at(), fault.kind(), fault.target(), fault.other(), fault.length());
        }
        new TreeMap<>(schedule.rates()).forEach((choice, rate) -> line(out, "rate", choice, rate));
        if (schedule.isExplicit()) {
            line(out, "explicit");
        }
        schedule.choices().forEach((key, choice) -> line(out, "choice", choice, Long.toHexString(key)));
        return out.toString();
    }

    private static void line(StringBuilder out, Object... words) {
        out.append(Stream.of(words).map(Object::toString).collect(Collectors.joining(" ", "", "\n")));
    }

    /** Parses a schedule. Empty lines and lines that start with {@code #} are ignored. */
    public static Schedule read(String text) {
        Parser lines = new Parser();
        for (String line : text.split("\n")) {
            String clean = line.strip();
            if (!clean.isEmpty() && !clean.startsWith("#")) {
                lines.take(clean);
            }
        }
        return lines.schedule();
    }

    private static final class Parser {
        private long seed;
        private Schedule.Mode mode = Schedule.Mode.SAFETY;
        private int masters = 3;
        private int hosts = 1;
        private int snapshotEvery;
        private boolean isExplicit;
        private final List<Integer> slots = new ArrayList<>();
        private final List<SimJobPlan> jobs = new ArrayList<>();
        private final List<SimFault> faults = new ArrayList<>();
        private final Map<RandomFault, Double> rates = new TreeMap<>();
        private final Map<Long, RandomFault> choices = new LinkedHashMap<>();

        void take(String line) {
            if (line.equals(HEADER)) {
                return;
            }
            String[] words = line.split(" +");
            switch (words[0]) {
                case "seed" -> seed = Long.parseLong(words[1]);
                case "mode" -> mode = Schedule.Mode.valueOf(words[1]);
                case "masters" -> masters = Integer.parseInt(words[1]);
                case "worker" -> slots.add(Integer.parseInt(words[1]));
                case "machines" -> hosts = Integer.parseInt(words[1]);
                case "snapshot-every" -> snapshotEvery = Integer.parseInt(words[1]);
                case "job" -> jobs.add(job(words));
                case "fault" ->
                    faults.add(new SimFault(
                            Long.parseLong(words[1]),
                            SimFault.Kind.valueOf(words[2]),
                            Integer.parseInt(words[3]),
                            Integer.parseInt(words[4]),
                            Long.parseLong(words[5])));
                case "rate" -> rates.put(RandomFault.valueOf(words[1]), Double.parseDouble(words[2]));
                case "explicit" -> isExplicit = true;
                case "choice" -> choices.put(Long.parseUnsignedLong(words[2], 16), RandomFault.valueOf(words[1]));
                default -> throw new IllegalArgumentException("unknown line in the schedule: '" + line + "'");
            }
        }

        private static SimJobPlan job(String[] words) {
            boolean isRuntime = words[words.length - 1].equals(RUNTIME);
            return new SimJobPlan(
                    Integer.parseInt(words[1]),
                    SimJobPlan.Kind.valueOf(words[2]),
                    Integer.parseInt(words[3]),
                    Integer.parseInt(words[4]),
                    Long.parseLong(words[5]),
                    Long.parseLong(words[6]),
                    Boolean.parseBoolean(words[7]),
                    new SimJobPlan.Limits(
                            Integer.parseInt(words[8]),
                            Integer.parseInt(words[9]),
                            Boolean.parseBoolean(words[10]),
                            Long.parseLong(words[11]),
                            Long.parseLong(words[12]),
                            Integer.parseInt(words[13])),
                    words.length > STEPS_AT && !isRuntime ? Integer.parseInt(words[STEPS_AT]) : 1,
                    words.length > STEPS_AT + 1 ? Long.parseLong(words[STEPS_AT + 1]) : 0,
                    isRuntime);
        }

        Schedule schedule() {
            return new Schedule(
                    seed, mode, masters, slots, hosts, snapshotEvery, jobs, faults, rates, choices, isExplicit);
        }
    }
}
