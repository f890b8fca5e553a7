package dev.jangada.api.type;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import java.nio.charset.StandardCharsets;

/** The type of {@link JsonValue}: its compact text in UTF-8. */
final class JsonType extends ScalarType<JsonValue> {

    JsonType() {
        super("JSON", VARIABLE_LENGTH);
    }

    @Override
    public void encode(JsonValue value, ByteSink out) {
        out.writeUtf8(value.toString());
    }

    @Override
    public Decoder<JsonValue> decoder() {
        return (bytes, offset, length) -> new JsonValue(new String(bytes, offset, length, StandardCharsets.UTF_8));
    }

    @Override
    JsonValue parse(Utf8 column) {
        return JsonValue.parse((String) Schema.Primitive.STRING.parseValue(column));
    }
}
