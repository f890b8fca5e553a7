package dev.jangada.cli.file;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.engine.input.FileScan;
import dev.jangada.engine.input.FormatReader;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.LocatedTaskContext;
import dev.jangada.storage.InputFile;
import dev.jangada.tables.describe.TableSurvey;
import java.io.IOException;
import java.util.List;

/** Some files that a command reads in this process, as a job would. Owned by one thread. */
final class LocalFiles {
    private final FileScan files;

    /** Receives the current record of a reader, and returns whether it wants more. */
    interface Visitor {
        boolean visit(FormatReader reader, InputFile file) throws IOException;
    }

    LocalFiles(List<InputFile> files) {
        this.files = new FileScan(files);
    }

    List<ListedFile> listed() {
        return files.listed();
    }

    /** Returns what opens these files for the survey of a format. */
    TableSurvey.Opener opener(ReadFormat<?> format) {
        return (listed, visitor) -> {
            try {
                files.open(format, listed, visitor::read);
            } catch (TaskException e) {
                throw failure(e);
            }
        };
    }

    /** Passes all records to a visitor, until it wants no more. Returns whether it still wants some. */
    boolean read(ReadFormat<?> format, Visitor visitor) throws IOException {
        try {
            FileScan.Surveyed table = files.survey(format);
            for (InputFile file : table.files()) {
                if (!read(table, file, visitor)) {
                    return false;
                }
            }
            return true;
        } catch (TaskException | FormatException e) {
            throw failure(e);
        }
    }

    private static boolean read(FileScan.Surveyed table, InputFile file, Visitor visitor)
            throws IOException, TaskException {
        try (FormatReader reader = table.open(file)) {
            while (reader.next()) {
                try {
                    if (!visitor.visit(reader, file)) {
                        return false;
                    }
                } catch (BadRecordException e) {
                    throw new CommandException(
                            ExitCode.FAILED,
                            "bad record in " + LocatedTaskContext.describe(reader) + ": " + e.getMessage(),
                            e);
                }
            }
            return true;
        }
    }

    static CommandException failure(Exception e) {
        return new CommandException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
    }
}
