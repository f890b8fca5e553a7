package dev.jangada.cli.file;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.storage.InputFile;
import dev.jangada.tables.inspect.RecordSuggestion;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada schema}, which prints a record class for a file. */
@Command(
        name = "schema",
        description =
                "Print a Java record that reads a CSV, JSON lines, Parquet or Avro file. The first 10,000 rows decide"
                        + " the types of text, and which components are optional. Does not need a cluster.",
        footerHeading = "%nExamples:%n",
        footer = {"  jangada schema sales.csv --name Sale", "  jangada schema s3://warehouse/visits"})
public final class SchemaCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(paramLabel = "FILE", description = "a file, or a directory, of which the largest file is read")
    private String input = "";

    @Option(names = "--name", paramLabel = "CLASS", description = "the name of the record class (default: Row)")
    private String name = "Row";

    @Mixin
    private FileOptions options = new FileOptions();

    public SchemaCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        List<InputFile> files = FileOptions.list(input);
        List<String> names = files.stream().map(InputFile::displayName).toList();
        InputFile file = files.stream()
                .max(Comparator.comparingLong(InputFile::length))
                .orElseThrow(() -> CommandException.usage(input + " contains no files"));
        FileOptions.read(new RecordSuggestion(options.view(), name, names), file, String.class, source -> {
            terminal.out().println(source.stripTrailing());
            return false;
        });
        terminal.out().flush();
        return ExitCode.SUCCEEDED;
    }
}
