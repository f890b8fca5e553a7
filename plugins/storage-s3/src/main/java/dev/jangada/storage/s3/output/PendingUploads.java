package dev.jangada.storage.s3.output;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.OpenUpload;
import dev.jangada.storage.s3.client.S3Location;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An <em>upload record</em>: a stored list of open uploads, which lets a publisher complete them or an abort cancel
 * them.
 *
 * @param uploads the uploads, in an order that the writer chooses
 * @param replaces the ETags of the objects that the first uploads will replace; empty if they replace nothing
 */
record PendingUploads(List<OpenUpload> uploads, List<String> replaces) {

    private static final int FORMAT = 1;
    private static final int REPLACING_FORMAT = 2;
    private static final JsonFactory JSON = new JsonFactory();

    /** Copies the lists. */
    PendingUploads {
        uploads = List.copyOf(uploads);
        replaces = List.copyOf(replaces);
    }

    PendingUploads(List<OpenUpload> uploads) {
        this(uploads, List.of());
    }

    byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            json.writeStartObject();
            json.writeNumberField("format", replaces.isEmpty() ? FORMAT : REPLACING_FORMAT);
            if (!replaces.isEmpty()) {
                json.writeFieldName("replaces");
                json.writeArray(replaces.toArray(String[]::new), 0, replaces.size());
            }
            json.writeArrayFieldStart("uploads");
            for (OpenUpload upload : uploads) {
                json.writeStartObject();
                json.writeStringField("key", upload.location().key());
                json.writeStringField("id", upload.id());
                json.writeNumberField("records", upload.content().records());
                json.writeNumberField("bytes", upload.content().bytes());
                json.writeNumberField(
                        "crc32c", Integer.toUnsignedLong(upload.content().crc32c()));
                json.writeArrayFieldStart("etags");
                for (String etag : upload.etags()) {
                    json.writeString(etag);
                }
                json.writeEndArray();
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        } catch (IOException e) {
            throw new IllegalStateException("writing to memory cannot fail", e);
        }
        return bytes.toByteArray();
    }

    /**
     * Parses the output of {@link #encode}.
     *
     * @throws StorageException if the bytes are anything else
     */
    static PendingUploads decode(byte[] bytes, S3Location location) throws StorageException {
        try (JsonParser json = JSON.createParser(bytes)) {
            PendingUploads pending = parse(json, location);
            if (Arrays.equals(pending.encode(), bytes)) {
                return pending;
            }
        } catch (IOException e) {
            throw damaged(location, e);
        }
        throw damaged(location, null);
    }

    private static StorageException damaged(S3Location location, @Nullable Exception cause) {
        return StorageException.permanent(
                location + " is damaged, or was written by another version of Jangada; run the job again.", cause);
    }

    private static PendingUploads parse(JsonParser json, S3Location location) throws IOException {
        List<OpenUpload> uploads = new ArrayList<>();
        List<String> replaces = new ArrayList<>();
        json.nextToken();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            json.nextToken();
            while (field.equals("replaces") && json.nextToken() == JsonToken.VALUE_STRING) {
                replaces.add(json.getText());
            }
            while (field.equals("uploads") && json.nextToken() == JsonToken.START_OBJECT) {
                uploads.add(upload(json, location));
            }
        }
        return new PendingUploads(uploads, replaces);
    }

    private static OpenUpload upload(JsonParser json, S3Location location) throws IOException {
        String key = "";
        String id = "";
        long records = 0;
        long bytes = 0;
        int crc = 0;
        List<String> etags = new ArrayList<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "key" -> key = json.getText();
                case "id" -> id = json.getText();
                case "records" -> records = json.getLongValue();
                case "bytes" -> bytes = json.getLongValue();
                case "crc32c" -> crc = (int) json.getLongValue();
                case "etags" -> {
                    while (json.nextToken() == JsonToken.VALUE_STRING) {
                        etags.add(json.getText());
                    }
                }
                default -> json.skipChildren();
            }
        }
        return new OpenUpload(location.with(key), id, etags, new OpenUpload.Content(records, bytes, crc));
    }
}
