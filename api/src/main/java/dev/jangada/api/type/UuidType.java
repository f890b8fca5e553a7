package dev.jangada.api.type;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.regex.Pattern;

/** The type of {@link UUID}: its 16 bytes. The order is that of the text form, unlike {@link UUID#compareTo}. */
final class UuidType extends ScalarType<UUID> {

    /** {@link UUID#fromString} also accepts groups that are too short. */
    private static final Pattern TEXT_FORM = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    UuidType() {
        super("UUID", 2 * Long.BYTES);
    }

    @Override
    public void encode(UUID value, ByteSink out) {
        out.writeLong(value.getMostSignificantBits());
        out.writeLong(value.getLeastSignificantBits());
    }

    @Override
    public Decoder<UUID> decoder() {
        return this::read;
    }

    private UUID read(byte[] bytes, int offset, int length) {
        checkLength(length);
        ByteBuffer halves = ByteBuffer.wrap(bytes, offset, length);
        return new UUID(halves.getLong(), halves.getLong());
    }

    @Override
    public void render(byte[] bytes, int offset, int length, ByteSink out) {
        out.writeAscii(read(bytes, offset, length).toString());
    }

    @Override
    UUID parse(Utf8 column) {
        String text = column.toString();
        if (!TEXT_FORM.matcher(text).matches()) {
            throw new IllegalArgumentException("is not a UUID like 123e4567-e89b-12d3-a456-426614174000");
        }
        return UUID.fromString(text);
    }
}
