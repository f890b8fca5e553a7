package dev.jangada.cli.file;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.type.JsonValue;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.storage.InputFile;
import dev.jangada.tables.describe.TableDescription;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.describe.TableSurvey;
import dev.jangada.tables.inspect.JsonView;
import dev.jangada.tables.inspect.RecordSuggester;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada schema}, which prints a record class for a file. */
@Command(
        name = "schema",
        description = "Print the columns and types that every language reads from a CSV, JSON, Parquet or Avro table."
                + " Also propose a Java record, and the options that it needs. Does not need a cluster.",
        footerHeading = "%nExamples:%n",
        footer = {"  jangada schema sales.csv --name Sale", "  jangada schema s3://warehouse/visits"})
public final class SchemaCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(arity = "1..*", paramLabel = "FILE", description = "a file, a directory, or a quoted glob pattern")
    private List<String> inputs = new ArrayList<>();

    @Option(names = "--name", paramLabel = "CLASS", description = "the name of the record class (default: Item)")
    private String name = "Item";

    @Option(names = "--json", description = "print only the type of each column, as a JSON object")
    private boolean asJson;

    @Mixin
    private FileOptions options = new FileOptions();

    public SchemaCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        if (!SourceVersion.isIdentifier(name) || SourceVersion.isKeyword(name)) {
            throw CommandException.usage("--name must be the name of a Java class, such as Sale");
        }
        List<InputFile> listed = new ArrayList<>();
        for (String input : inputs) {
            listed.addAll(FileOptions.list(input));
        }
        if (listed.isEmpty()) {
            throw CommandException.usage(inputs.get(0) + " contains no files");
        }
        LocalFiles files = new LocalFiles(listed);
        TableOptions table = options.table();
        TableSurvey.Opener opener = files.opener(new JsonView(table, false));
        try {
            if (asJson) {
                terminal.out()
                        .println(types(table, files, opener).entrySet().stream()
                                .map(column -> JsonValue.ofString(column.getKey()) + ":"
                                        + JsonValue.ofString(column.getValue()))
                                .collect(Collectors.joining(",", "{", "}")));
            } else {
                terminal.out()
                        .println(new RecordSuggester(table, files.listed(), opener)
                                .suggest(name)
                                .source()
                                .stripTrailing());
                printColumns(table, files, opener);
            }
        } catch (FormatException e) {
            throw LocalFiles.failure(e);
        }
        terminal.out().flush();
        return ExitCode.SUCCEEDED;
    }

    private static Map<String, String> types(TableOptions table, LocalFiles files, TableSurvey.Opener opener)
            throws IOException {
        TableSurvey survey = new TableSurvey(table, files.listed()).run(opener);
        TableDescription description = survey.describe();
        if (description.columns().isEmpty()) {
            survey.checkFiles();
        }
        return description.types();
    }

    /** The record may rely on proposed options, which no reader applies by itself. */
    private void printColumns(TableOptions table, LocalFiles files, TableSurvey.Opener opener) throws IOException {
        List<String> lines = new ArrayList<>();
        try {
            types(table, files, opener).forEach((column, type) -> lines.add("    " + column + ": " + type));
            lines.add(0, "Without a record or further options, Java's Row, Python and SQL read these columns:");
        } catch (FormatException e) {
            lines.add("Without a record or further options, " + e.getMessage());
        }
        terminal.out().println();
        // In Java, a backslash could start a Unicode escape even in a comment.
        lines.forEach(line ->
                terminal.out().println("// " + PrintableText.ofLine(line).replace("\\", "\\\\")));
    }
}
