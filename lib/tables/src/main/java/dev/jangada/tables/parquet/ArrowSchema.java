package dev.jangada.tables.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.type.Schema.Primitive;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads units from the schema that Arrow's writers add to a file. They store a duration, and some times, as a plain
 * integer. The schema is a FlatBuffer, and the numbers here are from Arrow's {@code Schema.fbs}. Owned by one thread.
 */
final class ArrowSchema {

    private static final int DATE = 8;
    private static final int TIME = 9;
    private static final int TIMESTAMP = 10;
    private static final int DURATION = 18;

    /** Fields can refer to each other, so a few bytes could describe any number of them. */
    private static final int MAX_FIELDS = 1 << 20;

    /**
     * The meaning of an integer. A duration has the kind {@code LONG}. The zone is empty for UTC.
     */
    record Unit(Primitive kind, long perSecond, String zone, boolean isOrdered) {
        static final Unit NONE = new Unit(Primitive.LONG, 0, "", false);

        /** Returns whether the leaf has a time zone or ordered categories. */
        boolean hasMore() {
            return !zone.isEmpty() || isOrdered;
        }
    }

    private final ByteBuffer bytes;
    private int fields;

    private ArrowSchema(byte[] message) {
        this.bytes = ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the units of the leaves of each column. Throws {@link RuntimeException} if the schema is malformed. */
    static Map<String, List<Unit>> units(String base64) {
        ArrowSchema in = new ArrowSchema(Base64.getMimeDecoder().decode(base64));
        int message = in.follow(in.bytes.getInt(0) == -1 ? 2 * Integer.BYTES : Integer.BYTES);
        Map<String, List<Unit>> columns = new HashMap<>();
        for (int field : in.tables(in.follow(in.slot(message, 2)), 1)) {
            in.addLeaves(field, columns.computeIfAbsent(in.text(in.slot(field, 0)), key -> new ArrayList<>()));
        }
        return columns;
    }

    private void addLeaves(int field, List<Unit> leaves) {
        List<Integer> children = tables(field, 5);
        children.forEach(child -> addLeaves(child, leaves));
        int type = bytes.get(slot(field, 2));
        if (type == DATE || type == TIME || type == TIMESTAMP || type == DURATION) {
            int details = follow(slot(field, 3));
            int unit = slot(details, 0) != 0 ? bytes.getShort(slot(details, 0)) : type == TIMESTAMP ? 0 : 1;
            Primitive kind = switch (type) {
                case TIME -> Primitive.TIME;
                case DURATION -> Primitive.LONG;
                default -> type == TIMESTAMP && slot(details, 1) != 0 ? Primitive.INSTANT : Primitive.DATE_TIME;
            };
            long perSecond = List.of(1, 1_000, 1_000_000, 1_000_000_000).get(unit);
            boolean hasZone =
                    kind == Primitive.INSTANT && !text(slot(details, 1)).matches("(Etc/)?UTC|\\+00:00|");
            String zone = hasZone ? text(slot(details, 1)) : "";
            leaves.add(type == DATE && unit == 0 ? Unit.NONE : new Unit(kind, perSecond, zone, false));
        } else if (children.isEmpty()) {
            int isOrdered = slot(field, 4) == 0 ? 0 : slot(follow(slot(field, 4)), 2);
            leaves.add(new Unit(Primitive.LONG, 0, "", isOrdered != 0 && bytes.get(isOrdered) != 0));
        }
    }

    private String text(int slot) {
        return new String(bytes.array(), follow(slot) + Integer.BYTES, bytes.getInt(follow(slot)), UTF_8);
    }

    /** Returns the positions of the tables in a vector. */
    private List<Integer> tables(int table, int index) {
        List<Integer> tables = new ArrayList<>();
        int vector = slot(table, index) == 0 ? 0 : follow(slot(table, index));
        for (int i = 1; vector != 0 && i <= bytes.getInt(vector); i++) {
            if (++fields > MAX_FIELDS) {
                throw new IllegalArgumentException("the Arrow schema has too many fields");
            }
            tables.add(follow(vector + i * Integer.BYTES));
        }
        return tables;
    }

    /** Returns the position of a table's value, or 0 if it has the default. */
    private int slot(int table, int index) {
        int layout = table - bytes.getInt(table);
        int entry = (2 + index) * Short.BYTES;
        int offset = entry < bytes.getChar(layout) ? bytes.getChar(layout + entry) : 0;
        return offset == 0 ? 0 : table + offset;
    }

    private int follow(int position) {
        return position + bytes.getInt(position);
    }
}
