package dev.jangada.cli.file;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.scripts.Endpoints;
import dev.jangada.storage.InputFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada package-read}, with which a language package reads files without a job. */
@Command(
        name = "package-read",
        hidden = true,
        description = "Print the records of a node that reads, for a language package.")
public final class PackageReadCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "NODE", description = "the node of a plan, as JSON")
    private String node = "";

    @Parameters(index = "1..*", paramLabel = "FILE", description = "a file, a directory, or a glob pattern")
    private List<String> inputs = new ArrayList<>();

    public PackageReadCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Prints a line with F and the name of each file, and one with R and each of its records, all in Base64. */
    @Override
    public Integer call() throws IOException {
        List<InputFile> files = new ArrayList<>();
        for (String input : inputs) {
            files.addAll(FileOptions.list(input));
        }
        ReadFormat<Utf8> format;
        try {
            format = Endpoints.format(node);
        } catch (JobDefinitionException e) {
            throw LocalFiles.failure(e);
        }
        Set<InputFile> announced = new HashSet<>();
        new LocalFiles(files).read(format, (reader, file) -> {
            if (announced.add(file)) {
                print('F', Utf8.of(file.displayName()));
            }
            print('R', (Utf8) reader.record());
            return true;
        });
        terminal.out().flush();
        return ExitCode.SUCCEEDED;
    }

    private void print(char letter, Utf8 content) {
        terminal.out().println(letter + Base64.getEncoder().encodeToString(content.toByteArray()));
    }
}
