package dev.jangada.storage.support;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import dev.jangada.api.internal.Checksums;
import dev.jangada.storage.StorageException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A kind of JSON file that holds one record. The file has the field {@code format}, then the {@linkplain JsonMapper
 * components of the record}, and a final newline. The encoding is deterministic. Immutable.
 */
public final class JsonFile<T extends Record> {

    static final JsonFactory JSON = new JsonFactory();
    private static final int FORMAT = 1;

    /** The class of the record. */
    private final Class<T> type;

    /** The layout of the text. */
    private final Style style;

    /** What a user should do about a file that cannot be read, as in "run the job again". */
    private final String remedy;

    public JsonFile(Class<T> type, Style style, String remedy) {
        this.type = type;
        this.style = style;
        this.remedy = remedy;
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
            json.writeNumberField("format", FORMAT);
            JsonMapper.of(type).writeFields(content, json);
            if (style == Style.CHECKSUMMED) {
                json.flush();
                json.writeStringField("crc32c", HexFormat.of().toHexDigits(Checksums.crc32c(bytes.toByteArray())));
            }
            json.writeEndObject();
            json.writeRaw('\n');
        } catch (IOException e) {
            throw new IllegalStateException("writing to memory cannot fail", e);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes the bytes of a file.
     *
     * @param file the name of the file, for messages
     * @throws StorageException if the file is damaged or has another format
     */
    public T decode(byte[] bytes, String file) throws StorageException {
        int format;
        try (JsonParser json = JSON.createParser(bytes)) {
            if (json.nextToken() != JsonToken.START_OBJECT
                    || !"format".equals(json.nextFieldName())
                    || json.nextToken() != JsonToken.VALUE_NUMBER_INT) {
                throw new IllegalArgumentException("it does not start with a format number");
            }
            format = json.getIntValue();
            if (format == FORMAT) {
                T content = type.cast(JsonMapper.of(type).readFields(json));
                if (style != Style.EDITABLE && !Arrays.equals(encode(content), bytes)) {
                    throw new IllegalArgumentException("it was changed after it had been written");
                }
                return content;
            }
        } catch (JsonProcessingException e) {
            throw damaged(file, "it is not the expected JSON", e);
        } catch (IOException | IllegalArgumentException | DateTimeException e) {
            throw damaged(file, e.getMessage(), e);
        }
        throw StorageException.permanent(
                file + " is damaged, or was written by another version of Jangada (it has format " + format
                        + ", and this version reads only format " + FORMAT + "): " + remedy + ".");
    }

    /** Returns the failure for a file with invalid content. */
    public StorageException damaged(String file, @Nullable String reason, @Nullable Exception cause) {
        return StorageException.permanent(file + " is damaged (" + reason + "): " + remedy + ".", cause);
    }
}
