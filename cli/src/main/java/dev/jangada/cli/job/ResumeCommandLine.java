package dev.jangada.cli.job;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.client.JobHandle.ResumeOptions;
import dev.jangada.client.internal.LibraryJars;
import dev.jangada.client.internal.shipping.JobResumption;
import dev.jangada.client.internal.shipping.JobSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code jangada jobs resume} that change the job. */
final class ResumeCommandLine {
    @Option(
            names = "--jar",
            paramLabel = "FILE",
            description = "a jar or Java source file with fixed code; for scripts, see --resume")
    private @Nullable Path jar;

    @Option(
            names = "--library",
            paramLabel = "PATH",
            description = "replace the job's libraries: a jar, or a directory or quoted glob of jars; may be repeated")
    private List<String> libraryPaths = new ArrayList<>();

    @Option(
            names = "--skip-records",
            paramLabel = "N",
            description = "skip up to N records on which the job's code fails")
    private @Nullable Integer skippableRecords;

    @Option(
            names = "--from-step",
            paramLabel = "N",
            description = "discard the results of step N and of all later steps")
    private @Nullable Integer fromStep;

    @Option(
            names = "--keep-results",
            description =
                    "keep finished results even if the code or the inputs have changed; the output may then differ"
                            + " from that of a fresh run")
    private boolean keepsResults;

    @Option(names = "--dry-run", description = "only print what would be kept and what would run again")
    private boolean isDryRun;

    JobResumption request() {
        try {
            List<Path> libraries = libraryPaths.stream()
                    .flatMap(value -> LibraryJars.of(value).stream())
                    .toList();
            Optional<Path> code = Optional.ofNullable(jar)
                    .flatMap(file -> file.toString().endsWith(".java")
                            ? JobSettings.of(SourceJob.of(file, libraries)).jar()
                            : Optional.of(file));
            return new JobResumption(
                    new ResumeOptions(code, libraries, optional(skippableRecords), optional(fromStep), keepsResults),
                    Optional.empty(),
                    isDryRun);
        } catch (IllegalArgumentException e) {
            throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    static OptionalInt optional(@Nullable Integer number) {
        return number == null ? OptionalInt.empty() : OptionalInt.of(number);
    }
}
