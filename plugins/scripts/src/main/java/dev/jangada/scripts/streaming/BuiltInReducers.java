package dev.jangada.scripts.streaming;

import com.fasterxml.jackson.core.io.NumberOutput;
import dev.jangada.api.DataSet;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.function.Values;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.internal.text.ShortNumbers;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.ExactSum;
import dev.jangada.api.type.Type;
import dev.jangada.pipe.CommandException;
import dev.jangada.scripts.json.JsonStrings;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Set;
import java.util.function.LongBinaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The reducers that run in the engine, without a process. They also combine values before the shuffle. */
public final class BuiltInReducers {
    /** The names of the reducers. A program with such a name must be given by its path. */
    public static final Set<String> NAMES = Set.of("sum", "min", "max", "count", "aggregate");

    private BuiltInReducers() {}

    /** Reduces the lines of a mapper, and returns lines of key, tab and result. */
    static DataSet<Utf8> reduce(String name, DataSet<Utf8> lines, KeyFields fields) {
        return switch (name) {
            case "count" ->
                lines.flatMapToPairs(
                                Type.TEXT, Type.LONG, (line, out) -> out.emit(line.slice(0, fields.keyLength(line)), 1))
                        .count()
                        .map(BuiltInReducers::line);
            case "sum" -> numbers(name, lines, fields).sum().map(BuiltInReducers::decimalLine);
            case "min" -> numbers(name, lines, fields).min().map(BuiltInReducers::decimalLine);
            case "max" -> numbers(name, lines, fields).max().map(BuiltInReducers::decimalLine);
            default -> aggregate(lines, fields);
        };
    }

    private static KeyedDataSet<Utf8, BigDecimal> numbers(String name, DataSet<Utf8> lines, KeyFields fields) {
        return lines.flatMapToPairs(Type.TEXT, Type.of(BigDecimal.class), (line, out) -> {
            int keyLength = fields.keyLength(line);
            try {
                out.emit(line.slice(0, keyLength), decimal(value(line, keyLength)));
            } catch (IllegalArgumentException e) {
                throw CommandException.permanent("--reducer " + name + " needs a key, a separator and a number on each"
                        + " line, but the mapper wrote " + quoted(line));
            }
        });
    }

    private static BigDecimal decimal(Utf8 text) {
        long whole = ShortNumbers.whole(text.bytes(), text.offset(), text.length());
        return whole >= 0
                ? BigDecimal.valueOf(whole)
                : new BigDecimal(text.toString().strip());
    }

    private static Utf8 value(Utf8 line, int keyLength) {
        return line.slice(Math.min(line.length(), keyLength + 1));
    }

    /** Hadoop's aggregators. A key is {@code TYPE:NAME}, and the type says how the values are reduced. */
    private static DataSet<Utf8> aggregate(DataSet<Utf8> lines, KeyFields fields) {
        return lines.flatMapToPairs(Type.TEXT, Type.TEXT, (line, out) -> {
                    int keyLength = fields.keyLength(line);
                    out.emit(line.slice(0, keyLength), value(line, keyLength));
                })
                .combine((key, values, out) -> {
                    if (key.startsWith("DoubleValueSum:")) {
                        values.forEach(out::emit); // Rounding a partial sum would make the result depend on the tasks.
                    } else {
                        out.emit(aggregate(key, values));
                    }
                })
                .mapGroups((key, values) -> aggregate(key, values))
                .map((key, result) -> line(key.slice(key.indexOf(':') + 1), result));
    }

    private static Utf8 aggregate(Utf8 key, Values<Utf8> values) {
        Stream<Utf8> all = StreamSupport.stream(values.spliterator(), false);
        try {
            return switch (key.slice(0, Math.max(0, key.indexOf(':'))).toString()) {
                case "LongValueSum" -> longs(all, Math::addExact);
                case "LongValueMin" -> longs(all, Math::min);
                case "LongValueMax" -> longs(all, Math::max);
                case "DoubleValueSum" ->
                    Utf8.of(NumberOutput.toString(
                            all.map(value -> ExactSum.of(Double.parseDouble(value.toString())))
                                    .reduce(ExactSum.ZERO, ExactSum::plus)
                                    .value(),
                            true));
                case "StringValueMin" -> all.min(Comparator.naturalOrder()).orElseThrow();
                case "StringValueMax" -> all.max(Comparator.naturalOrder()).orElseThrow();
                default ->
                    throw CommandException.permanent("--reducer aggregate does not support the key " + quoted(key)
                            + ": start it with LongValueSum:, LongValueMin:, LongValueMax:, DoubleValueSum:,"
                            + " StringValueMin: or StringValueMax:");
            };
        } catch (NumberFormatException | ArithmeticException e) {
            throw CommandException.permanent(
                    "the values of " + quoted(key) + " cannot be aggregated: " + e.getMessage());
        }
    }

    private static Utf8 longs(Stream<Utf8> values, LongBinaryOperator merge) {
        return Utf8.of(
                Long.toString(values.mapToLong(Utf8::parseLong).reduce(merge).orElseThrow()));
    }

    private static Utf8 decimalLine(Utf8 key, BigDecimal result) {
        return line(key, result.toPlainString());
    }

    private static Utf8 line(Utf8 key, Object result) {
        ByteSink line = new ByteSink(key.length() + 16);
        JsonStrings.append(key, line);
        line.write((byte) '\t');
        JsonStrings.append(result instanceof Utf8 text ? text : Utf8.of(result.toString()), line);
        return JsonStrings.view(line);
    }

    private static String quoted(Utf8 text) {
        return PrintableText.quoted(text.bytes(), text.offset(), text.offset() + text.length());
    }
}
