package dev.jangada.tables.parquet;

import dev.jangada.api.type.Schema.Primitive;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.ColumnOrder;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Type;

/**
 * The bounds of all values in a column chunk, as far as parquet.thrift lets a reader rely on them. They need not be
 * values of the chunk, and a string may be cut inside a character.
 */
@SuppressWarnings("ArrayRecordComponent") // Bounds are never compared as records.
record ChunkBounds(byte[] min, byte[] max) {

    /** Returns the bounds in the statistics of a chunk, if they have a meaning. */
    static Optional<ChunkBounds> of(Footer footer, StoredColumn column, ColumnMetaData chunk) {
        Statistics statistics = chunk.getStatistics();
        if (statistics == null || !isOrdered(column)) {
            return Optional.empty();
        }
        List<ColumnOrder> orders = footer.metadata().getColumn_orders();
        boolean isDeclared = orders != null
                && column.index() < orders.size()
                && orders.get(column.index()).isSetTYPE_ORDER();
        Optional<ChunkBounds> bounds = Optional.empty();
        if (isDeclared && statistics.isSetMin_value() && statistics.isSetMax_value()) {
            bounds = Optional.of(new ChunkBounds(statistics.getMin_value(), statistics.getMax_value()));
        } else if (isSigned(column.element()) && statistics.isSetMin() && statistics.isSetMax()) {
            // The old fields compare everything as signed numbers, even the bytes of a string (PARQUET-686).
            bounds = Optional.of(new ChunkBounds(statistics.getMin(), statistics.getMax()));
        }
        return bounds.filter(found -> found.fit(column.element()) && found.areInJavaCalendar(column));
    }

    /**
     * Returns whether the type has an order that includes all values. Bounds leave out NaN, and writers disagree about
     * the sign of zero. INT96, intervals and geometries have no order.
     */
    private static boolean isOrdered(StoredColumn column) {
        SchemaElement element = column.element();
        return element.getType() != Type.INT96
                && column.shape().kind() != Primitive.FLOAT
                && column.shape().kind() != Primitive.DOUBLE
                && !column.shape().form().endsWith(StoredForms.UNKNOWN)
                && (!element.isSetLogicalType() || element.getLogicalType().isSet());
    }

    private static boolean isSigned(SchemaElement element) {
        return (element.getType() == Type.INT32 || element.getType() == Type.INT64)
                && !StoredColumn.isUnsigned(element);
    }

    private boolean fit(SchemaElement element) {
        int width = switch (element.getType()) {
            case BOOLEAN -> 1;
            case INT32 -> Integer.BYTES;
            case INT64 -> Long.BYTES;
            default -> element.getType_length();
        };
        return element.getType() == Type.BYTE_ARRAY || (min.length == width && max.length == width);
    }

    /** A chunk with a Julian date must be read, because that date is not the one that its number suggests. */
    private boolean areInJavaCalendar(StoredColumn column) {
        try {
            if (column.mayBeJulian()) {
                decode(column, min);
            }
            return true;
        } catch (RuntimeException julianOrInvalid) {
            return false;
        }
    }

    /** Converts a bound to a value of the column. Throws {@link RuntimeException} if it is none. */
    static Object decode(StoredColumn column, byte[] bound) {
        ByteBuffer in = ByteBuffer.wrap(bound).order(ByteOrder.LITTLE_ENDIAN);
        return column.decoder()
                .apply(
                        switch (column.element().getType()) {
                            case BOOLEAN -> in.get() != 0;
                            case INT32 -> in.getInt();
                            case INT64 -> in.getLong();
                            default -> bound;
                        });
    }
}
