package dev.jangada.cli.file;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.storage.InputFile;
import dev.jangada.tables.inspect.GuessingView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada cat}, which prints files as JSON lines. */
@Command(
        name = "cat",
        description =
                "Print CSV, JSON, Parquet, Avro or text files as JSON lines. CSV values are strings, and a line of"
                        + " plain text is the member \"line\". Guesses the CSV options that you leave out, and says so on"
                        + " standard error. Does not need a cluster.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  jangada cat report --limit 10",
            "  jangada cat 's3://logs/day=2026-01-*' | jq .user",
            "  jangada cat export.txt --format csv --separator ';'"
        })
public final class CatCommand implements Callable<Integer> {

    private static final int FLUSH_BYTES = 64 << 10;

    private final Terminal terminal;
    private final ByteSink lines = new ByteSink(FLUSH_BYTES);
    private final Set<String> reported = new HashSet<>();
    private long printed;

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description = "a file, a directory such as a job's output, or a quoted glob pattern")
    private List<String> inputs = new ArrayList<>();

    @Option(names = "--limit", paramLabel = "N", description = "print at most N rows")
    private long limit = Long.MAX_VALUE;

    @Mixin
    private FileOptions options = new FileOptions();

    public CatCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        if (limit < 0) {
            throw CommandException.usage("--limit must be at least 0, not " + limit);
        }
        GuessingView view = new GuessingView(options.view(), options.given(), this::report);
        List<InputFile> files = new ArrayList<>();
        for (String input : inputs) {
            files.addAll(FileOptions.list(input));
        }
        try {
            for (InputFile file : files) {
                if (limit == 0 || !FileOptions.read(view, file, Utf8.class, this::print)) {
                    break;
                }
            }
        } finally {
            flush();
        }
        return ExitCode.SUCCEEDED;
    }

    /** Reports a guess for the first file that needs it, because the files of a table are usually alike. */
    private void report(String file, String guess) {
        if (reported.add(guess)) {
            terminal.printMessage(file + ": " + guess);
        }
    }

    /** Returns false after the last wanted row, or if nobody reads the output any more. */
    private boolean print(Utf8 line) {
        lines.write(line.bytes(), line.offset(), line.length());
        lines.write((byte) '\n');
        return ++printed < limit && (lines.length() < FLUSH_BYTES || flush());
    }

    private boolean flush() {
        terminal.out().write(lines.bytes(), 0, lines.length());
        lines.clear();
        return !terminal.out().checkError();
    }
}
