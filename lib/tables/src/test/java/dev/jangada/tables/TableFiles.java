package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.describe.TableSurvey;
import dev.jangada.tables.inspect.JsonView;
import dev.jangada.tables.inspect.RecordSuggester;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Reads and writes tables in memory. */
final class TableFiles {

    static final JsonView VIEW = new JsonView(TableOptions.DEFAULT, false);

    private TableFiles() {}

    static <R> List<R> read(ReadFormat<R> format, String content) throws IOException {
        return read(format, "in", content.getBytes(UTF_8));
    }

    static <R> List<R> read(ReadFormat<R> format, String name, byte[] content) throws IOException {
        return read(format, name, content, Math.max(1, content.length));
    }

    /** Reads a file as tasks with ranges of a size would. */
    static <R> List<R> read(ReadFormat<R> format, String name, byte[] content, int splitBytes) throws IOException {
        InputRange whole = new ByteArrayRange(name, content, 0, content.length, false);
        if (splitBytes < content.length && !format.canSplit(whole)) {
            return read(format, whole);
        }
        String surveyed = splitBytes < content.length ? survey(format, Map.of(name, content)) : "";
        List<R> records = new ArrayList<>();
        for (int start = 0; start < content.length; start += splitBytes) {
            records.addAll(read(
                    format,
                    new ByteArrayRange(name, content, start, Math.min(content.length, start + splitBytes), false)
                            .surveyed(surveyed)));
        }
        return records;
    }

    /** Reads the files of a table, in the order of their names. */
    static <R> List<R> read(ReadFormat<R> format, Map<String, byte[]> files) throws IOException {
        String surveyed = survey(format, files);
        List<R> records = new ArrayList<>();
        for (String name : new TreeMap<>(files).keySet()) {
            records.addAll(read(format, whole(name, files).surveyed(surveyed)));
        }
        return records;
    }

    private static String survey(ReadFormat<?> format, Map<String, byte[]> files) throws IOException {
        ReadFormat.Survey survey = format.survey(listed(files)).orElse(null);
        while (survey != null && survey.next().isPresent()) {
            survey.read(whole(survey.next().orElseThrow().name(), files));
        }
        return survey == null ? "" : survey.result();
    }

    private static List<ListedFile> listed(Map<String, byte[]> files) {
        return new TreeMap<>(files)
                .entrySet().stream()
                        .map(file -> new ListedFile(file.getKey(), file.getValue().length))
                        .toList();
    }

    private static ByteArrayRange whole(String name, Map<String, byte[]> files) {
        byte[] content = Objects.requireNonNull(files.get(name));
        return new ByteArrayRange(name, content, 0, content.length, false);
    }

    static <R> List<R> read(ReadFormat<R> format, InputRange range) throws IOException {
        List<R> records = new ArrayList<>();
        try (ReadFormat.Reader<R> reader = format.open(range)) {
            while (reader.next()) {
                records.add(reader.record());
            }
        }
        return records;
    }

    @SuppressWarnings("unchecked")
    static byte[] write(WriteFormat<Object> format, Class<?> type, List<?> records) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        format.check((Type<Object>) Type.of(type));
        try (WriteFormat.Writer<Object> writer = format.open(file, (Type<Object>) Type.of(type))) {
            for (Object record : records) {
                writer.write(record);
            }
        }
        return file.toByteArray();
    }

    static List<String> cat(String name, byte[] content) throws IOException {
        return read(VIEW, name, content).stream().map(Utf8::toString).toList();
    }

    static RecordSuggester.Suggestion schema(String name, byte[] content) throws IOException {
        return schema(TableOptions.DEFAULT, Map.of(name, content));
    }

    static RecordSuggester.Suggestion schema(TableOptions options, Map<String, byte[]> files) throws IOException {
        TableSurvey.Opener opener = (file, visitor) -> visitor.read(whole(file.name(), files));
        return new RecordSuggester(options, listed(files), opener).suggest("Item");
    }
}
