package dev.jangada.storage.support;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import dev.jangada.common.Checksums;
import dev.jangada.storage.StorageException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A kind of JSON file that holds one record. The file has the field {@code format}, then the {@linkplain JsonMapper
 * components of the record}, and a final newline. The encoding is deterministic. Immutable.
 */
public final class JsonFile<T extends Record> {

    static final JsonFactory JSON = new JsonFactory();
    private static final String CHECKSUM = "crc32c";

    /** The class of the record. */
    private final Class<T> type;

    /** The layout of the text. */
    private final Style style;

    /** What a user should do about a file that cannot be read, as in "run the job again". */
    private final String remedy;

    /** The number that a writer puts into the file. */
    private final int format;

    /** The layouts that a reader accepts, starting with the one that a writer produces. */
    private final List<Layout<?, T>> layouts = new ArrayList<>();

    private record Layout<S extends Record, T>(JsonFile<S> file, Function<S, T> migration) {
        T read(byte[] bytes) throws IOException {
            return migration.apply(file.read(bytes));
        }
    }

    /** Describes files of format 1. */
    public JsonFile(Class<T> type, Style style, String remedy) {
        this(type, style, remedy, 1, List.of());
    }

    private JsonFile(Class<T> type, Style style, String remedy, int format, List<Layout<?, T>> older) {
        this.type = type;
        this.style = style;
        this.remedy = remedy;
        this.format = format;
        layouts.add(new Layout<>(this, Function.identity()));
        layouts.addAll(older);
    }

    /** Returns this kind with another format number. A change of the record needs one. */
    public JsonFile<T> withFormat(int number) {
        return new JsonFile<>(type, style, remedy, number, layouts.subList(1, layouts.size()));
    }

    /** Returns a kind that also reads the files of an older kind, and migrates their records. */
    public <S extends Record> JsonFile<T> alsoReading(JsonFile<S> older, Function<S, T> migration) {
        List<Layout<?, T>> all = new ArrayList<>(layouts.subList(1, layouts.size()));
        all.add(new Layout<>(older, migration));
        return new JsonFile<>(type, style, remedy, format, all);
    }

    /** The layout of a file. Unless it is {@link #EDITABLE}, a reader accepts only the bytes that a writer produces. */
    public enum Style {
        /** One line. */
        COMPACT,
        /** One line that ends with the field {@code crc32c}, the checksum of all bytes before that field's comma. */
        CHECKSUMMED,
        /** Indented by two spaces. */
        INDENTED,
        /** Indented by two spaces, but a user may change the layout. */
        EDITABLE
    }

    /** Returns the bytes of the file. */
    public byte[] encode(T content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            if (style == Style.INDENTED || style == Style.EDITABLE) {
                DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
                json.setPrettyPrinter(
                        new DefaultPrettyPrinter().withObjectIndenter(indenter).withArrayIndenter(indenter));
            }
            json.writeStartObject();
            json.writeNumberField("format", format);
            JsonMapper.of(type).writeFields(content, json);
            if (style == Style.CHECKSUMMED) {
                json.flush();
                json.writeStringField(CHECKSUM, HexFormat.of().toHexDigits(Checksums.crc32c(bytes.toByteArray())));
            }
            json.writeEndObject();
            json.writeRaw('\n');
        } catch (IOException e) {
            throw new IllegalStateException("writing to memory cannot fail", e);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes the bytes of a file in any layout that this kind reads.
     *
     * @param file the name of the file, for messages
     * @throws StorageException if the file is damaged, or {@linkplain StorageException#isOfOtherVersion another
     *     version} wrote it
     */
    public T decode(byte[] bytes, String file) throws StorageException {
        try {
            int found = format(bytes);
            Exception mismatch = null;
            for (Layout<?, T> layout : layouts) {
                try {
                    if (layout.file().format == found) {
                        return layout.read(bytes);
                    }
                } catch (JsonProcessingException | IllegalArgumentException | DateTimeException e) {
                    // A layout that has the file's fields knows best what is wrong with it.
                    boolean isCloser = hasOtherFields(mismatch) && !hasOtherFields(e);
                    mismatch = mismatch == null || isCloser ? e : mismatch;
                }
            }
            // Only format 1 is known to keep its checksum if it has other fields.
            throw mismatch == null || (found > 1 && hasOtherFields(mismatch))
                    ? StorageException.otherVersion(
                            file, "it has format " + found + ", in a layout that this version cannot read")
                    : refusal(bytes, file, mismatch);
        } catch (StorageException e) {
            throw e;
        } catch (IOException | IllegalArgumentException e) {
            throw refusal(bytes, file, e);
        }
    }

    /**
     * Tells damage from another version's layout under a known number. A right checksum proves that the file is as it
     * was written. Without checksums, valid JSON with other fields is the sign.
     */
    private StorageException refusal(byte[] bytes, String file, Exception mismatch) {
        String reason =
                mismatch instanceof JsonProcessingException ? "it is not the expected JSON" : mismatch.getMessage();
        boolean isIntact = switch (style) {
            case CHECKSUMMED -> hasRightChecksum(bytes);
            case COMPACT, INDENTED -> hasOtherFields(mismatch);
            case EDITABLE -> false;
        };
        return isIntact ? StorageException.otherVersion(file, String.valueOf(reason)) : damaged(file, reason, mismatch);
    }

    private static boolean hasOtherFields(@Nullable Exception mismatch) {
        return mismatch instanceof JsonMapper.OtherFieldsException;
    }

    private static boolean hasRightChecksum(byte[] bytes) {
        int end = bytes.length - checksumField(0).length;
        if (end <= 0) {
            return false;
        }
        byte[] expected = checksumField(Checksums.crc32c(bytes, 0, end));
        return Arrays.equals(bytes, end, bytes.length, expected, 0, expected.length);
    }

    private static byte[] checksumField(int checksum) {
        return (",\"" + CHECKSUM + "\":\"" + HexFormat.of().toHexDigits(checksum) + "\"}\n").getBytes(US_ASCII);
    }

    private static int format(byte[] bytes) throws IOException {
        try (JsonParser json = JSON.createParser(bytes)) {
            return format(json);
        }
    }

    private static int format(JsonParser json) throws IOException {
        if (json.nextToken() != JsonToken.START_OBJECT
                || !"format".equals(json.nextFieldName())
                || json.nextToken() != JsonToken.VALUE_NUMBER_INT
                || json.getIntValue() < 1) {
            throw new IllegalArgumentException("it does not start with a format number");
        }
        return json.getIntValue();
    }

    /** Reads a file that has this kind's own layout. */
    private T read(byte[] bytes) throws IOException {
        try (JsonParser json = JSON.createParser(bytes)) {
            format(json);
            // The reader skips the checksum, which the comparison covers.
            boolean refusesUnknown = style == Style.COMPACT || style == Style.INDENTED;
            T content = type.cast(JsonMapper.of(type).readFields(json, refusesUnknown));
            if (style != Style.EDITABLE && !Arrays.equals(encode(content), bytes)) {
                throw new IllegalArgumentException(
                        style == Style.CHECKSUMMED && hasRightChecksum(bytes)
                                ? "it has unknown fields"
                                : "it was changed after it had been written");
            }
            return content;
        }
    }

    /** Returns the failure for a file with invalid content. */
    public StorageException damaged(String file, @Nullable String reason, @Nullable Exception cause) {
        return StorageException.permanent(file + " is damaged (" + reason + "): " + remedy + ".", cause);
    }
}
