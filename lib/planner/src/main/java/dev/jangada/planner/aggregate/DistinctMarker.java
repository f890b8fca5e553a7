package dev.jangada.planner.aggregate;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;

/**
 * Stands for one distinct value among the records of an aggregation. The aggregate {@code countDistinct} counts its own
 * markers, and all other aggregates skip them.
 *
 * @param column the position of that aggregate
 */
public record DistinctMarker(int column) {

    /**
     * Encodes a record or a marker. The first byte is 0 for a record, and otherwise one more than the column. That
     * fits, because a Java record has fewer than 255 components.
     */
    public record OrRecord(Type<Object> records) implements Type<Object> {
        @Override
        public String name() {
            return records.name() + " or marker";
        }

        @Override
        public void encode(Object value, ByteSink out) {
            if (value instanceof DistinctMarker marker) {
                out.write((byte) (marker.column() + 1));
            } else {
                out.write((byte) 0);
                records.encode(value, out);
            }
        }

        @Override
        public Decoder<Object> decoder() {
            Decoder<Object> decoder = records.decoder();
            return (bytes, offset, length) -> bytes[offset] == 0
                    ? decoder.decode(bytes, offset + 1, length - 1)
                    : new DistinctMarker(Byte.toUnsignedInt(bytes[offset]) - 1);
        }

        @Override
        public void render(byte[] bytes, int offset, int length, ByteSink out) {
            if (bytes[offset] == 0) {
                records.render(bytes, offset + 1, length - 1, out);
            } else {
                out.writeAscii("a distinct value");
            }
        }
    }
}
