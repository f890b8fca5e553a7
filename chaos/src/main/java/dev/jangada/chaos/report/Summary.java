package dev.jangada.chaos.report;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.check.CheckResults.Violation;
import dev.jangada.chaos.check.Loss;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.run.InjectedFault;
import dev.jangada.chaos.run.RunResult;
import dev.jangada.cli.render.Format;
import dev.jangada.cli.render.Table;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The short account of a chaos run: what was broken, what that cost, and whether the outputs are right. */
public final class Summary {
    private static final int MAX_VIOLATIONS = 5;

    private Summary() {}

    /** Prints the faults that hit, and then the conclusions. */
    public static void print(RunResult result, PrintStream out) {
        Table table = new Table("TASKS REPEATED", "LONGEST DELAY#", "WHAT WAS BROKEN");
        for (InjectedFault fault : result.faults().hits()) {
            table.row(repeated(fault), delay(fault), fault.description());
        }
        out.println();
        table.print(out);
        out.println();
        conclusions(result).forEach(out::println);
        out.flush();
    }

    private static String repeated(InjectedFault fault) {
        int running = fault.cost().count(Loss.Kind.ATTEMPT);
        int finished = fault.cost().count(Loss.Kind.TASKS);
        int rollbacks = fault.cost().count(Loss.Kind.ROLLBACK);
        List<String> parts = new ArrayList<>();
        if (running > 0) {
            parts.add(running + " running");
        }
        if (finished > 0) {
            parts.add(finished + " finished");
        }
        if (rollbacks > 0) {
            parts.add("earlier steps of " + Format.count(rollbacks, "job"));
        }
        return parts.isEmpty() ? "none" : String.join(", ", parts);
    }

    static String delay(InjectedFault fault) {
        return Format.duration(fault.delay()) + (fault.wasOverloaded() ? " (overload)" : "");
    }

    /** Returns the limits of the run, and then its result. */
    static List<String> conclusions(RunResult result) {
        List<String> lines = new ArrayList<>();
        int hits = result.faults().hits().size();
        int misses = result.faults().injected().size() - hits;
        if (misses > 0) {
            lines.add("Not counted: " + Format.count(misses, "fault") + " that hit no work.");
        }
        if (!result.faults().skipped().isEmpty()) {
            lines.add(result.faults().skipped().keySet().stream()
                    .map(FaultKind::option)
                    .collect(Collectors.joining(", ", "Not possible here: ", ". The report says why.")));
        }
        if (!result.overload().time().isZero()) {
            lines.add("The machine was overloaded for "
                    + Format.duration(result.overload().time()) + ".");
        }
        int outputs = result.findings().timesPerformed(Check.OUTPUT_CORRECT);
        List<Violation> violations = result.findings().violations();
        String ran = Format.count(result.jobs(), "job") + " ran through " + Format.count(hits, "fault")
                + ", and no job was lost.";
        lines.add(
                switch (result.outcome()) {
                    case PASSED -> "PASSED: " + ran;
                    case FAILED -> "FAILED: the checks found " + Format.count(violations.size(), "problem") + ".";
                    case INCONCLUSIVE ->
                        "INCONCLUSIVE: a worker was lost during the overload, and no fault explains that."
                                + " Repeat the run on an idle machine.";
                    case NOT_TESTED -> "NOT TESTED: no fault hit any work, or no job had an output. Raise --minutes.";
                });
        if (result.outcome() == RunResult.Outcome.INCONCLUSIVE) {
            lines.add(ran);
        }
        violations.stream().limit(MAX_VIOLATIONS).forEach(violation -> lines.add("  Check " + violation));
        if (outputs > 0 && violations.stream().noneMatch(violation -> violation.check() == Check.OUTPUT_CORRECT)) {
            lines.add("The outputs equal those of a run without faults, record for record (" + outputs + " compared).");
            if (outputs < result.jobs() && result.outcome() == RunResult.Outcome.PASSED) {
                lines.add("The other jobs were meant to fail or to be cancelled.");
            }
        }
        return lines;
    }
}
