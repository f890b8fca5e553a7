package dev.jangada.cli.file;

import dev.jangada.api.format.FormatException;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.StorageRange;
import dev.jangada.engine.task.TaskException;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.routing.Storages;
import dev.jangada.tables.inspect.JsonView;
import dev.jangada.tables.inspect.TableSurvey;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import javax.lang.model.SourceVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada schema}, which prints a record class for a file. */
@Command(
        name = "schema",
        description = "Print a Java record for a CSV, JSON, Parquet or Avro table, and the line that reads it."
                + " Guesses the CSV"
                + " options that you leave out, and says so in comments. Does not need a cluster.",
        footerHeading = "%nExamples:%n",
        footer = {"  jangada schema sales.csv --name Sale", "  jangada schema s3://warehouse/visits"})
public final class SchemaCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(paramLabel = "FILE", description = "a file, a directory, or a quoted glob pattern")
    private String input = "";

    @Option(names = "--name", paramLabel = "CLASS", description = "the name of the record class (default: Item)")
    private String name = "Item";

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "examine at most N rows of CSV or JSON (default: 1000000)")
    private long limit = 1_000_000;

    @Mixin
    private FileOptions options = new FileOptions();

    public SchemaCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        if (limit < 1) {
            throw CommandException.usage("--limit must be at least 1, not " + limit);
        } else if (!SourceVersion.isIdentifier(name) || SourceVersion.isKeyword(name)) {
            throw CommandException.usage("--name must be the name of a Java class, such as Sale");
        }
        List<InputFile> files = FileOptions.list(input).stream()
                .sorted(Comparator.comparingLong(InputFile::length).reversed())
                .toList();
        if (files.isEmpty()) {
            throw CommandException.usage(input + " contains no files");
        }
        try {
            TableSurvey survey = new TableSurvey(options.view(), options.given(), limit);
            int next = 0;
            while (next < files.size() && add(survey, files.get(next))) {
                next++;
            }
            List<String> names = files.stream().map(InputFile::displayName).toList();
            terminal.out().println(survey.suggest(name, names).source().stripTrailing());
        } catch (TaskException | FormatException e) {
            throw new CommandException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
        terminal.out().flush();
        return ExitCode.SUCCEEDED;
    }

    private boolean add(TableSurvey survey, InputFile file) throws IOException, TaskException {
        JsonView view = options.view();
        try (StorageRange range = new StorageRange(
                FileRange.of(file, 0, file.length()), Storages.byPath().open(file.path()), () -> {})) {
            range.prepare(view, Long.MAX_VALUE);
            try {
                return survey.add(range);
            } catch (IOException e) {
                throw range.explain(view, e);
            }
        }
    }
}
