package dev.jangada.cli.render;

import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.protocol.v1.ComparedRun;
import dev.jangada.protocol.v1.RunComparison;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Prints how a job compares with its earlier runs. */
public final class ComparisonReport {

    private static final int RUNS_IN_BRIEF = 6;
    private static final int BAR_LENGTH = 20;

    private ComparisonReport() {}

    /** Prints the summary and the causes. A chart of the runs follows if this one stands out, or with all details. */
    public static void print(RunComparison comparison, boolean details, PrintStream out) {
        out.println(comparison.getSummary()
                + (comparison.getCode().isEmpty() ? "" : " " + PrintableText.ofLine(comparison.getCode())));
        comparison
                .getCausesList()
                .forEach(cause -> out.println("  +" + Format.duration(Duration.ofMillis(cause.getMillis())) + "  "
                        + PrintableText.ofLine(cause.getText())));
        comparison.getWarningsList().forEach(warning -> out.println("Warning: " + warning));
        List<ComparedRun> runs = comparison.getRunsList();
        if (details && runs.size() > 1) {
            chart(runs, out);
        } else if (comparison.getCausesCount() + comparison.getWarningsCount() > 0) {
            chart(runs.subList(Math.max(0, runs.size() - RUNS_IN_BRIEF), runs.size()), out);
        }
    }

    private static void chart(List<ComparedRun> runs, PrintStream out) {
        long longest = runs.stream().mapToLong(ComparedRun::getElapsedMillis).reduce(1, Math::max);
        Table table = new Table("RUN", "SUBMITTED", "INPUT#", "RECORDS OUT#", "TIME#", "");
        for (ComparedRun run : runs) {
            table.row(
                    run.getJob(),
                    Format.time(Instant.ofEpochMilli(run.getSubmittedAtMillis())),
                    Format.bytes(run.getInputBytes()),
                    String.format(Locale.ROOT, "%,d", run.getOutputRecords()),
                    Format.duration(Duration.ofMillis(run.getElapsedMillis())),
                    "#".repeat((int) Math.ceilDiv(BAR_LENGTH * run.getElapsedMillis(), longest)));
        }
        out.println();
        table.print(out);
        out.println();
    }
}
