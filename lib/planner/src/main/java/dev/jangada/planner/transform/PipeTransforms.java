package dev.jangada.planner.transform;

import dev.jangada.api.Command;
import dev.jangada.api.function.Operator;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.formats.RecordRenderer;
import dev.jangada.formats.TextWriteFormat;
import dev.jangada.pipe.PipeOperator;
import java.util.function.Function;

/** Creates the transforms of {@code pipe}. A command receives the lines that {@code writeText} would write. */
public final class PipeTransforms {
    private static final String LINE_BREAK_REMEDY = "replace it";

    private PipeTransforms() {}

    /** Returns the transform for records. {@code callSite} names the call in messages. */
    public static Transform ofRecords(Command command, Type<Object> type, String callSite) {
        RecordRenderer renderer = TextWriteFormat.LINES.forRecords(type).forCommand(LINE_BREAK_REMEDY);
        return transform(command, callSite, encoded -> (record, line) -> {
            encoded.clear();
            type.encode(record, encoded);
            renderer.renderRecord(encoded.bytes(), 0, encoded.length(), line);
        });
    }

    /** Returns the transform for pairs. {@code callSite} names the call in messages. */
    public static Transform ofPairs(Command command, Type<Object> keyType, Type<Object> valueType, String callSite) {
        RecordRenderer renderer =
                TextWriteFormat.LINES.forPairs(keyType, valueType).forCommand(LINE_BREAK_REMEDY);
        return transform(command, callSite, encoded -> (pair, line) -> {
            encoded.clear();
            keyType.encode(((Pair) pair).key(), encoded);
            int keyLength = encoded.length();
            valueType.encode(((Pair) pair).value(), encoded);
            byte[] bytes = encoded.bytes();
            renderer.renderPair(bytes, 0, keyLength, bytes, keyLength, encoded.length() - keyLength, line);
        });
    }

    /** {@code writers} receives a buffer that belongs to one operator. */
    private static Transform transform(
            Command command, String callSite, Function<ByteSink, PipeOperator.LineWriter<Object>> writers) {
        return new Transform.UserDefined(
                () -> Erasure.<Operator<Object, Object>>erase(
                        new PipeOperator<>(() -> command, writers.apply(new ByteSink(256)), Utf8::toString)),
                callSite);
    }
}
