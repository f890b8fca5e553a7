package dev.jangada.scripts.table;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Type;
import dev.jangada.tables.model.PartitionPath;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of a format for a language package, with notices between them. A notice starts with a line feed, as
 * no record does. A letter follows: {@code P} for the values of the file's {@code key=value} directories as JSON,
 * {@code R} for the reason why a row is bad, and {@code D} for the reason why the rest of the file cannot be read.
 *
 * @param <T> the class of the format's records
 * @param encoding turns a record into the bytes that the package receives
 * @param isTable whether directories add columns
 * @param skips whether bad rows and damaged files become notices instead of failures
 */
public record ScriptInput<T>(ReadFormat<T> format, Function<T, Utf8> encoding, boolean isTable, boolean skips)
        implements ReadFormat<Utf8> {
    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9][0-9]{0,17}");

    @Override
    public String id() {
        return format.id() + (skips ? " with rejects" : "");
    }

    @Override
    public Type<Utf8> type() {
        return Type.TEXT;
    }

    @Override
    public Splitting splitting() {
        return format.splitting();
    }

    @Override
    public boolean readsSequentially(String fileName) {
        return format.readsSequentially(fileName);
    }

    @Override
    public boolean canSplit(InputRange file) throws IOException {
        try {
            return format.canSplit(file);
        } catch (FormatException e) {
            tolerate(file, e);
            return false;
        }
    }

    private Utf8 tolerate(InputRange file, FormatException damage) throws FormatException {
        if (!skips) {
            throw damage;
        }
        file.ignore(damage);
        return notice('D', damage.getMessage());
    }

    private static Utf8 notice(char letter, @Nullable String text) {
        return Utf8.wrap(("\n" + letter + text).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public List<ListedFile> select(List<ListedFile> files) throws FormatException {
        return skips ? files : format.select(files);
    }

    /**
     * Finds the keys of directories that have a value other than an integer. As in pyarrow, the other keys are
     * integers.
     */
    @Override
    public Optional<Survey> survey(List<ListedFile> files) {
        String textKeys = files.stream()
                .flatMap(file -> PartitionPath.parse(file.name()).entrySet().stream())
                .filter(each -> each.getValue()
                        .filter(value -> !INTEGER.matcher(value.toString()).matches())
                        .isPresent())
                .map(each -> "/" + each.getKey() + "/")
                .distinct()
                .collect(Collectors.joining());
        return Optional.of(new Survey() {
            @Override
            public Optional<ListedFile> next() {
                return Optional.empty();
            }

            @Override
            public void read(InputRange file) {}

            @Override
            public String result() {
                return textKeys;
            }
        });
    }

    private static String directories(InputRange range) {
        return PartitionPath.parse(range.fileName()).entrySet().stream()
                .map(each -> JsonValue.ofString(each.getKey()) + ":"
                        + each.getValue()
                                .map(value -> range.survey().contains("/" + each.getKey() + "/")
                                        ? JsonValue.ofString(value.toString()).toString()
                                        : value.toString())
                                .orElse("null"))
                .collect(Collectors.joining(","));
    }

    @Override
    public Reader<Utf8> open(InputRange range) {
        String directories = isTable ? directories(range) : "";
        return new Reader<>() {
            private @Nullable Reader<T> records;
            private @Nullable Utf8 notice;
            private boolean hasDirectoriesLeft = !directories.isEmpty();
            private boolean isDamaged;

            @Override
            public boolean next() throws IOException {
                notice = hasDirectoriesLeft ? notice('P', "{" + directories + "}") : null;
                hasDirectoriesLeft = false;
                if (notice != null || isDamaged) {
                    return !isDamaged;
                }
                try {
                    records = records == null ? format.open(range) : records;
                    return records.next();
                } catch (FormatException e) {
                    notice = tolerate(range, e);
                    isDamaged = true;
                    return true;
                }
            }

            @Override
            public Utf8 record() {
                try {
                    return notice != null
                            ? notice
                            : encoding.apply(Objects.requireNonNull(records).record());
                } catch (BadRecordException e) {
                    if (!skips) {
                        throw e;
                    }
                    return notice('R', e.getMessage());
                }
            }

            @Override
            public long offset() {
                return records == null || notice != null ? 0 : records.offset();
            }

            @Override
            public long bytesRead() {
                return records == null ? 0 : records.bytesRead();
            }

            @Override
            public void close() throws IOException {
                if (records != null) {
                    records.close();
                }
            }
        };
    }
}
