package dev.jangada.chaos.cli;

import dev.jangada.chaos.report.ChaosReport;
import dev.jangada.chaos.report.Summary;
import dev.jangada.chaos.run.NotStartedException;
import dev.jangada.chaos.run.RunResult;
import dev.jangada.chaos.run.RunResult.Outcome;
import dev.jangada.chaos.run.Timeline;
import dev.jangada.chaos.run.Timeline.Kind;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.security.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import picocli.CommandLine.Option;

/** What the commands that run a chaos test print, and where they write their report. */
final class RunOutput {
    private static final Set<Kind> SHOWN = Set.of(Kind.PHASE, Kind.FAULT, Kind.WAITING, Kind.VIOLATION);

    private final Terminal terminal;

    @Option(names = "--verbose", description = "Print every event of the run, such as elections and recoveries.")
    private boolean isVerbose;

    @Option(
            names = "--report",
            paramLabel = "DIR",
            description = "Directory for the report and the logs (default: ${DEFAULT-VALUE}).")
    private Path report = Path.of("chaos-report");

    RunOutput(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Creates the directory of the report and returns it. Call it first, so that a run does not fail at its end. */
    Path createReportDirectory() {
        String problem = report.toAbsolutePath() + ": permission denied";
        try {
            if (Files.isWritable(Files.createDirectories(report))) {
                return report;
            }
        } catch (IOException e) {
            problem = FileErrors.reason(e);
        }
        throw CommandException.usage("cannot write the report (" + problem + "): choose another --report");
    }

    void progress(Timeline.Entry entry) {
        Duration at = entry.at();
        if (isVerbose) {
            terminal.printMessage(entry.toString());
        } else if (SHOWN.contains(entry.kind())) {
            // The number and the variant of a fault are left to the report.
            String text = entry.kind() == Kind.VIOLATION ? "FAILED check " + entry.text() : entry.description();
            terminal.printMessage("%d:%02d %s".formatted(at.toMinutes(), at.toSecondsPart(), text));
        }
    }

    /** Reports a cluster that did not start, and returns the exit code. */
    int notStarted(NotStartedException failure) {
        terminal.out().println("INCONCLUSIVE: the cluster did not start, so no check has run: " + failure.getMessage());
        terminal.out().println("Logs: " + report.toAbsolutePath().resolve("logs"));
        terminal.out().flush();
        return ExitCode.INCONCLUSIVE;
    }

    /** Writes the report, prints the summary, and returns the exit code. */
    int finish(RunResult result, String replay) throws IOException {
        new ChaosReport(result, BuildVersion.current(), replay).write(report);
        Summary.print(result, terminal.out());
        terminal.out().println("Report: " + report.toAbsolutePath().resolve("report.html"));
        if (result.outcome() == Outcome.FAILED || result.outcome() == Outcome.INCONCLUSIVE) {
            terminal.out().println("Logs: " + report.toAbsolutePath().resolve("logs"));
            terminal.out().println("To repeat the run: " + replay);
        }
        terminal.out().flush();
        return switch (result.outcome()) {
            case PASSED -> ExitCode.SUCCEEDED;
            case FAILED -> ExitCode.FAILED;
            case INCONCLUSIVE -> ExitCode.INCONCLUSIVE;
            case NOT_TESTED -> ExitCode.USAGE;
        };
    }
}
