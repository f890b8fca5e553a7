package dev.jangada.cli.file;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.engine.input.FileScan;
import dev.jangada.engine.input.FormatReader;
import dev.jangada.engine.user.LocatedTaskContext;
import dev.jangada.storage.InputFile;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.inspect.FileView;
import dev.jangada.tables.inspect.JsonView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code jangada cat}, which prints files as JSON lines. */
@Command(
        name = "cat",
        description =
                "Print CSV, JSON, Parquet, Avro or text files as JSON lines, with the columns and types that a job"
                        + " reads. A line of plain text is the member \"line\". Does not need a cluster.",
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
        TableOptions table = options.table();
        List<LocalFiles> tables = new ArrayList<>();
        for (String input : inputs) {
            List<InputFile> listed = FileOptions.list(input);
            InputFile.notes(listed).forEach(note -> terminal.printMessage(note.sentence()));
            listed.stream()
                    .collect(Collectors.groupingBy(
                            file -> FileScan.tableOf(file.displayName()), LinkedHashMap::new, Collectors.toList()))
                    .values()
                    .forEach(files -> tables.add(new LocalFiles(files)));
        }
        FileView view = new FileView(new JsonView(table, false));
        try {
            for (LocalFiles files : tables) {
                if (limit == 0 || !files.read(view, (reader, file) -> print(reader, table.skipsBadRows()))) {
                    break;
                }
            }
        } finally {
            flush();
        }
        return ExitCode.SUCCEEDED;
    }

    private boolean print(FormatReader reader, boolean skipsBadRows) {
        try {
            return print((Utf8) reader.record());
        } catch (BadRecordException e) {
            if (!skipsBadRows) {
                throw e;
            }
            terminal.printMessage("skipped " + LocatedTaskContext.describe(reader) + ": " + e.getMessage());
            return true;
        }
    }

    /** Returns false after the last wanted row, or if nobody reads the output any more. */
    private boolean print(Utf8 json) {
        Utf8 line = printable(json);
        lines.write(line.bytes(), line.offset(), line.length());
        lines.write((byte) '\n');
        return ++printed < limit && (lines.length() < FLUSH_BYTES || flush());
    }

    /** JSON leaves some characters that control a terminal as they are. Their escapes are also those of JSON. */
    private static Utf8 printable(Utf8 json) {
        for (int i = 0; i < json.length(); i++) {
            if ((json.byteAt(i) & 0xff) >= 0x7f) {
                return Utf8.of(PrintableText.ofLine(json.toString(StandardCharsets.UTF_8)));
            }
        }
        return json;
    }

    private boolean flush() {
        terminal.out().write(lines.bytes(), 0, lines.length());
        lines.clear();
        return !terminal.out().checkError();
    }
}
