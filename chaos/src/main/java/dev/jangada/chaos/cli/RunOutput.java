package dev.jangada.chaos.cli;

import dev.jangada.chaos.report.ChaosReport;
import dev.jangada.chaos.report.Summary;
import dev.jangada.chaos.run.RunResult;
import dev.jangada.chaos.run.Timeline;
import dev.jangada.chaos.run.Timeline.Kind;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import picocli.CommandLine.Option;

/** What the commands that run a chaos test print. */
final class RunOutput {
    private static final Set<Kind> SHOWN = Set.of(Kind.PHASE, Kind.FAULT, Kind.VIOLATION);

    private final Terminal terminal;

    @Option(names = "--verbose", description = "Print every event of the run, such as elections and recoveries.")
    private boolean isVerbose;

    RunOutput(Terminal terminal) {
        this.terminal = terminal;
    }

    void progress(Timeline.Entry entry) {
        Duration at = entry.at();
        if (isVerbose) {
            terminal.printMessage(entry.toString());
        } else if (SHOWN.contains(entry.kind())) {
            // The number and the variant of a fault are left to the report.
            String text = entry.kind() == Kind.VIOLATION
                    ? "FAILED check " + entry.text()
                    : entry.text().replaceFirst("^#.*?: ", "");
            terminal.printMessage("%d:%02d %s".formatted(at.toMinutes(), at.toSecondsPart(), text));
        }
    }

    /** Writes the report, prints the summary, and returns the exit code. */
    int finish(RunResult result, Path report, String replay) throws IOException {
        new ChaosReport(result, BuildVersion.current(), replay).write(report);
        Summary.print(result, terminal.out());
        terminal.out().println("Report: " + report.toAbsolutePath().resolve("report.html"));
        boolean hasFailed = !result.findings().violations().isEmpty();
        if (hasFailed) {
            terminal.out().println("Logs: " + report.toAbsolutePath().resolve("logs"));
            terminal.out().println("To repeat the run: " + replay);
        }
        terminal.out().flush();
        return result.passed() ? ExitCode.SUCCEEDED : hasFailed ? ExitCode.FAILED : ExitCode.USAGE;
    }
}
