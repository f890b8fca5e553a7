package dev.jangada.scripts.streaming;

import dev.jangada.api.DataSet;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.EscapedBytes;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.KeyBytes;
import dev.jangada.scripts.json.JsonStrings;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits the lines of a mapper into keys and values, and defines how keys are partitioned and sorted. It replaces
 * Hadoop's {@code KeyFieldBasedPartitioner} and {@code KeyFieldBasedComparator}. Owned by one thread.
 *
 * <p>A pair is shuffled in one of two forms. Normally the key is the key's text, and the value is the rest of the line
 * with its separator. With a custom order or partitioning, the key consists of the sort fields, the key's text and the
 * hash of the partition fields, and the value is the whole line.
 */
final class KeyFields {
    private static final Pattern SORT_KEY = Pattern.compile("-k([1-9][0-9]{0,5})([nr]*)(?:,([1-9][0-9]{0,5})([nr]*))?");
    private static final Pattern SORT_FLAGS = Pattern.compile("-([nr]+)");

    private final byte separator;
    private final int keyFields;
    private final int partitionFields;
    private final List<SortField> order;
    private final ByteSink encoded = new ByteSink(64);

    /** A range of fields, counted from 1, and how it is compared. */
    private record SortField(int first, int last, boolean isNumeric, boolean isReversed) {}

    KeyFields(StreamingOptions options) {
        String given = options.text("separator").orElse("\t");
        String character = given.equals("tab") || given.equals("\\t") ? "\t" : given;
        if (character.length() != 1 || character.charAt(0) > Byte.MAX_VALUE || character.equals("\n")) {
            throw new JobDefinitionException("--separator takes one ASCII character, or the word tab");
        }
        separator = (byte) character.charAt(0);
        keyFields = options.fieldCount("key-fields").orElse(1);
        partitionFields = options.fieldCount("partition-fields").orElse(keyFields);
        requireInKey("--partition-fields", partitionFields);
        order = options.text("sort").map(this::parseOrder).orElse(List.of());
    }

    private void requireInKey(String option, int field) {
        if (field > keyFields) {
            throw new JobDefinitionException(option + " uses field " + field + ", but the key has only " + keyFields
                    + ": add --key-fields " + field);
        }
    }

    private List<SortField> parseOrder(String text) {
        List<Matcher> keys = new ArrayList<>();
        String common = "";
        for (String word : text.strip().replaceAll("-k\\s+", "-k").split("\\s+", -1)) {
            Matcher key = SORT_KEY.matcher(word);
            if (key.matches()) {
                keys.add(key);
            } else if (SORT_FLAGS.matcher(word).matches()) {
                common += word;
            } else {
                throw new JobDefinitionException("--sort does not understand '" + word
                        + "': give whole fields with the flags n and r, as in '-k1,1 -k2,2nr'");
            }
        }
        List<SortField> fields = new ArrayList<>();
        for (Matcher key : keys) {
            int first = Integer.parseInt(key.group(1));
            int last = key.group(3) == null ? Math.max(first, keyFields) : Integer.parseInt(key.group(3));
            requireInKey("--sort", Math.max(first, last));
            if (last < first) {
                throw new JobDefinitionException("--sort has the empty range " + key.group());
            }
            String own = key.group(2) + Objects.toString(key.group(4), "");
            fields.add(field(first, last, own.isEmpty() ? common : own));
        }
        return fields.isEmpty() ? List.of(field(1, keyFields, common)) : fields;
    }

    private static SortField field(int first, int last, String flags) {
        return new SortField(first, last, flags.contains("n"), flags.contains("r"));
    }

    boolean isCustom() {
        return !order.isEmpty() || partitionFields < keyFields;
    }

    /** Returns the index of the separator after a number of fields, or the length of a text that has no more. */
    private int end(Utf8 text, int fields) {
        int end = -1;
        for (int i = 0; i < fields; i++) {
            end = text.indexOf(separator, end + 1);
            if (end < 0) {
                return text.length();
            }
        }
        return end;
    }

    /** Returns the length of the key of a line. */
    int keyLength(Utf8 line) {
        return end(line, keyFields);
    }

    /** Returns the key under which a line is shuffled. It is valid until the next call. */
    Utf8 shuffledKey(Utf8 line, int keyLength) {
        Utf8 key = line.slice(0, keyLength);
        if (!isCustom()) {
            return key;
        }
        encoded.clear();
        for (SortField field : order) {
            int start = encoded.length();
            Utf8 text = key.slice(Math.min(keyLength, end(key, field.first() - 1) + 1), end(key, field.last()));
            if (field.isNumeric()) {
                NumberKeys.encode(text.bytes(), text.offset(), text.offset() + numberLength(text), encoded);
            } else {
                appendTerminated(text);
            }
            NumberKeys.invert(encoded, field.isReversed() ? start : encoded.length());
        }
        appendTerminated(key);
        encoded.writeLong(KeyBytes.hash(key.bytes(), key.offset(), end(key, partitionFields)));
        return JsonStrings.view(encoded);
    }

    private void appendTerminated(Utf8 text) {
        int start = encoded.length();
        JsonStrings.append(text, encoded);
        EscapedBytes.escape(encoded, start);
    }

    /** Returns the length of the decimal number at the start of a field. As in Hadoop, an empty field is zero. */
    private static int numberLength(Utf8 text) {
        int length = !text.isEmpty() && text.byteAt(0) == '-' ? 1 : 0;
        boolean hasPoint = false;
        for (; length < text.length(); length++) {
            byte b = text.byteAt(length);
            if ((b < '0' || b > '9') && (b != '.' || hasPoint)) {
                break;
            }
            hasPoint |= b == '.';
        }
        if (length < text.length() && (length == 0 || isExponent(text.slice(length)))) {
            throw new JobDefinitionException("--sort compares the field '" + text + "' as a number, but it"
                    + " is not a plain decimal number: print it without blanks or an exponent, as %.6f does");
        }
        return length;
    }

    private static boolean isExponent(Utf8 text) {
        return text.length() > 1 && "eE".indexOf(text.byteAt(0)) >= 0 && "+-0123456789".indexOf(text.byteAt(1)) >= 0;
    }

    /** Splits lines into pairs that the next grouping partitions as the options say. */
    KeyedDataSet<Utf8, Utf8> split(DataSet<Utf8> lines) {
        KeyedDataSet<Utf8, Utf8> pairs = lines.flatMapToPairs(Type.TEXT, Type.TEXT, (line, out) -> {
            int keyLength = keyLength(line);
            out.emit(shuffledKey(line, keyLength), isCustom() ? line : line.slice(keyLength));
        });
        return isCustom() ? pairs.partitionBy(KeyFields::partition) : pairs;
    }

    private static int partition(Utf8 key, int partitions) {
        return KeyBytes.partition(KeyBytes.fullWord(key.bytes(), key.offset() + key.length() - Long.BYTES), partitions);
    }

    /**
     * Appends a shuffled pair as a line without its line feed. A tab replaces the separator after the key.
     *
     * @param alwaysTab whether a key without a value gets a tab too, as it does for a reducer
     */
    void join(Utf8 shuffledKey, Utf8 value, boolean alwaysTab, ByteSink out) {
        int keyLength = isCustom() ? keyLength(value) : 0;
        JsonStrings.append(isCustom() ? value.slice(0, keyLength) : shuffledKey, out);
        if (value.length() > keyLength) {
            out.write((byte) '\t');
            out.write(value.bytes(), value.offset() + keyLength + 1, value.length() - keyLength - 1);
        } else if (alwaysTab) {
            out.write((byte) '\t');
        }
    }
}
