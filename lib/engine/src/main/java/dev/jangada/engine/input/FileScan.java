package dev.jangada.engine.input;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.engine.task.TaskException;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Reads the files of one table outside a job, as a job would. The command line and the console's previews share it, so
 * that they show the same values. Owned by one thread.
 */
public final class FileScan {
    private final Map<ListedFile, InputFile> files = new LinkedHashMap<>();

    /** Reads from a range that covers a file. */
    public interface RangeVisitor {
        void read(InputRange file) throws IOException;
    }

    /**
     * The files that a format reads, in order.
     *
     * @param files those that are not empty
     * @param survey what the format has found out about all of them; may be empty
     */
    public record Surveyed(ReadFormat<?> format, List<InputFile> files, String survey) {
        /** Returns a reader for one of the files. */
        public FormatReader open(InputFile file) {
            Split whole =
                    new Split(0, List.of(FileRange.of(file, 0, file.length()).withSurvey(survey)));
            return new FormatReader(format, whole, Storages.byPath(), () -> {});
        }
    }

    public FileScan(List<InputFile> files) {
        files.forEach(file -> this.files.putIfAbsent(file.listed(), file));
    }

    /**
     * Returns the directories that name the table of a file. The named outputs of a job are different tables, and the
     * partitions of a table are not.
     */
    public static List<String> tableOf(String fileName) {
        List<String> names = List.of(fileName.split("/", -1));
        return names.subList(0, names.size() - 1).stream()
                .filter(name -> name.indexOf('=') <= 0)
                .toList();
    }

    public List<ListedFile> listed() {
        return List.copyOf(files.keySet());
    }

    /** Passes a whole file to a visitor. */
    public void open(ReadFormat<?> format, ListedFile listed, RangeVisitor visitor) throws IOException, TaskException {
        InputFile file = fileOf(listed);
        try (StorageRange range = new StorageRange(
                FileRange.of(file, 0, file.length()), Storages.byPath().open(file.path()), () -> {})) {
            range.prepare(format, Long.MAX_VALUE);
            visitor.read(range);
            range.verify();
        }
    }

    /** Lets a format select its files, and examine them. */
    public Surveyed survey(ReadFormat<?> format) throws IOException, TaskException {
        List<ListedFile> selected = format.select(listed());
        List<InputFile> filled = selected.stream()
                .map(this::fileOf)
                .filter(file -> file.length() > 0)
                .toList();
        ReadFormat.Survey survey = format.survey(selected).orElse(null);
        if (survey == null) {
            return new Surveyed(format, filled, "");
        }
        for (Optional<ListedFile> next = survey.next(); next.isPresent(); next = survey.next()) {
            open(format, next.get(), survey::read);
        }
        return new Surveyed(format, filled, survey.result());
    }

    private InputFile fileOf(ListedFile listed) {
        return Objects.requireNonNull(files.get(listed));
    }
}
