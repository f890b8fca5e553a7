package dev.jangada.chaos.report;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.check.CheckResults.Violation;
import dev.jangada.chaos.check.FaultCost;
import dev.jangada.chaos.check.Loss;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.run.InjectedFault;
import dev.jangada.chaos.run.RunResult;
import dev.jangada.client.MastersStatus.Failover;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/** Formats the result of a chaos run as Markdown and HTML. */
public final class ChaosReport {
    private final RunResult result;

    /** The tested version. */
    private final String build;

    /** The command that repeats the same faults. */
    private final String replay;

    public ChaosReport(RunResult result, String build, String replay) {
        this.result = result;
        this.build = build;
        this.replay = replay;
    }

    /** Writes {@code report.md} and {@code report.html}. */
    public void write(Path directory) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("report.md"), markdown());
        Files.writeString(directory.resolve("report.html"), new HtmlPage(result, title(), sections()).text());
    }

    private String title() {
        return "Chaos run, seed " + result.plan().seed() + ": "
                + result.outcome().name().replace('_', ' ');
    }

    /** Returns the report as Markdown. */
    public String markdown() {
        StringBuilder text = new StringBuilder("# " + title() + "\n\n");
        Summary.conclusions(result).forEach(line -> text.append(line.strip()).append("\n\n"));
        for (Section section : sections()) {
            text.append("## ").append(section.title()).append("\n\n");
            String head = "| " + String.join(" | ", section.columns()) + " |\n";
            text.append(head).append("|---".repeat(section.columns().size())).append("|\n");
            for (List<String> row : section.rows()) {
                text.append("| ")
                        .append(String.join(
                                " | ",
                                row.stream()
                                        .map(cell -> cell.replace("|", "\\|").replace("\n", " "))
                                        .toList()))
                        .append(" |\n");
            }
            text.append('\n');
        }
        text.append("## Timeline\n\n```\n");
        result.timeline().entries().forEach(entry -> text.append(entry).append('\n'));
        return text.append("```\n").toString();
    }

    /** A table with a title. */
    record Section(String title, List<String> columns, List<List<String>> rows) {}

    private List<Section> sections() {
        return List.of(violations(), overload(), costs(), checks(), faults(), times(), jobs(), run()).stream()
                .filter(section -> !section.rows().isEmpty())
                .toList();
    }

    private Section run() {
        return new Section(
                "Run",
                List.of("", ""),
                List.of(
                        List.of("cluster", result.target()),
                        List.of("seed", String.valueOf(result.plan().seed())),
                        List.of("build", build),
                        List.of("duration", result.plan().duration().toSeconds() + " s"),
                        List.of("replay", replay)));
    }

    private Section checks() {
        List<List<String>> rows = new ArrayList<>();
        for (Check check : Check.values()) {
            long broken = result.findings().violations().stream()
                    .filter(violation -> violation.check() == check)
                    .count();
            boolean isUndecided = check == Check.COST_IS_EXPLAINED
                    && !result.overload().fences().isEmpty();
            int count = result.findings().timesPerformed(check);
            String unbroken = count == 0 ? "not performed" : isUndecided ? "inconclusive" : "passed";
            rows.add(List.of(
                    String.valueOf(check.letter()),
                    check.description(),
                    String.valueOf(count),
                    broken == 0 ? unbroken : broken + " failed"));
        }
        return new Section("Checks", List.of("", "property", "count", "result"), rows);
    }

    private Section violations() {
        List<List<String>> rows = new ArrayList<>();
        for (Violation violation : result.findings().violations()) {
            rows.add(List.of(String.valueOf(violation.check().letter()), violation.message()));
        }
        return new Section("Violations", List.of("check", "what was wrong"), rows);
    }

    private Section overload() {
        return new Section(
                "Workers lost while the machine was overloaded",
                List.of("not blamed on a fault"),
                result.overload().fences().stream()
                        .map(loss -> List.of(loss.text()))
                        .toList());
    }

    private Section faults() {
        List<List<String>> rows = new ArrayList<>();
        for (FaultKind kind : FaultKind.values()) {
            String skipped = result.faults().skipped().get(kind);
            long done = result.faults().hits().stream()
                    .filter(fault -> fault.variant().kind() == kind)
                    .count();
            String count = skipped != null ? "SKIPPED: " + skipped : String.valueOf(done);
            rows.add(List.of(
                    kind.option(),
                    kind.description(),
                    result.plan().faults().contains(kind) ? count : "not requested"));
        }
        return new Section("Faults", List.of("kind", "description", "hits"), rows);
    }

    private Section costs() {
        List<List<String>> rows = new ArrayList<>();
        for (InjectedFault fault : result.faults().injected()) {
            FaultCost cost = fault.cost();
            rows.add(List.of(
                    cost.fault() + (fault.hasHit() ? "" : " (hit no work, not counted)"),
                    cost.touched().isEmpty() ? "none" : String.join(", ", new TreeSet<>(cost.touched())),
                    String.valueOf(cost.count(Loss.Kind.FENCE)),
                    String.valueOf(cost.count(Loss.Kind.ATTEMPT)),
                    String.valueOf(cost.count(Loss.Kind.TASKS)),
                    String.valueOf(cost.count(Loss.Kind.ROLLBACK)),
                    Summary.delay(fault)));
        }
        return new Section(
                "What was broken, and what it cost",
                List.of(
                        "fault",
                        "workers touched",
                        "fences",
                        "running tasks repeated",
                        "finished tasks repeated",
                        "rollbacks",
                        "longest delay"),
                rows);
    }

    private Section times() {
        List<Failover> failovers = result.faults().failovers();
        return new Section(
                "Times in ms",
                List.of("", "count", "p50", "p95", "max"),
                List.of(
                        row(
                                "election: from the last contact with the old leader until the new one is ready",
                                failovers.stream()
                                        .map(Failover::outage)
                                        .filter(outage -> !outage.isZero())
                                        .toList()),
                        row(
                                "from the election until the next task is assigned",
                                failovers.stream()
                                        .flatMap(failover -> failover.firstAssignment().stream())
                                        .toList()),
                        row(
                                "from healing a fault until the cluster is healthy",
                                result.faults().recoveries()),
                        row(
                                "from recovery until a new job has finished",
                                result.faults().resumed())));
    }

    private static List<String> row(String what, List<Duration> times) {
        Percentiles percentiles = Percentiles.of(times);
        return List.of(
                what,
                String.valueOf(percentiles.count()),
                String.valueOf(percentiles.p50()),
                String.valueOf(percentiles.p95()),
                String.valueOf(percentiles.max()));
    }

    private Section jobs() {
        List<List<String>> rows = new ArrayList<>();
        result.ends().forEach((end, count) -> rows.add(List.of(end.toLowerCase(Locale.ROOT), String.valueOf(count))));
        rows.add(List.of("total", String.valueOf(result.jobs())));
        return new Section("Jobs", List.of("final state", "jobs"), rows);
    }
}
