package dev.jangada.cli.file;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.FormatReader;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.input.StorageRange;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.LocatedTaskContext;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.routing.Storages;
import dev.jangada.tables.describe.TableSurvey;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Some files that a command reads in this process, as a job would. Owned by one thread. */
final class LocalFiles {
    private final Map<ListedFile, InputFile> files = new LinkedHashMap<>();

    /** Receives the current record of a reader, and returns whether it wants more. */
    interface Visitor {
        boolean visit(FormatReader reader, InputFile file) throws IOException;
    }

    LocalFiles(List<InputFile> files) {
        files.forEach(file -> this.files.putIfAbsent(file.listed(), file));
    }

    List<ListedFile> listed() {
        return List.copyOf(files.keySet());
    }

    /** Returns what opens these files for the survey of a format. */
    TableSurvey.Opener opener(ReadFormat<?> format) {
        return (listed, visitor) -> {
            InputFile file = Objects.requireNonNull(files.get(listed));
            try (StorageRange range = new StorageRange(
                    FileRange.of(file, 0, file.length()), Storages.byPath().open(file.path()), () -> {})) {
                range.prepare(format, Long.MAX_VALUE);
                visitor.read(range);
                range.verify();
            } catch (TaskException e) {
                throw failure(e);
            }
        };
    }

    /** Passes all records to a visitor, until it wants no more. Returns whether it still wants some. */
    boolean read(ReadFormat<?> format, Visitor visitor) throws IOException {
        try {
            List<ListedFile> selected = format.select(listed());
            String notes = survey(format, selected);
            for (ListedFile listed : selected) {
                InputFile file = Objects.requireNonNull(files.get(listed));
                if (file.length() > 0 && !read(format, file, notes, visitor)) {
                    return false;
                }
            }
            return true;
        } catch (TaskException | FormatException e) {
            throw failure(e);
        }
    }

    private String survey(ReadFormat<?> format, List<ListedFile> selected) throws IOException {
        ReadFormat.Survey survey = format.survey(selected).orElse(null);
        if (survey == null) {
            return "";
        }
        for (Optional<ListedFile> next = survey.next(); next.isPresent(); next = survey.next()) {
            opener(format).open(next.get(), survey::read);
        }
        return survey.result();
    }

    private static boolean read(ReadFormat<?> format, InputFile file, String survey, Visitor visitor)
            throws IOException, TaskException {
        Split whole = new Split(0, List.of(FileRange.of(file, 0, file.length()).withSurvey(survey)));
        try (FormatReader reader = new FormatReader(format, whole, Storages.byPath(), () -> {})) {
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
