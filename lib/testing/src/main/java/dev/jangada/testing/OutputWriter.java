package dev.jangada.testing;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.OutputNames;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.formats.TextWriteFormat;
import dev.jangada.planner.graph.Destination;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.planner.graph.SinkNode;
import dev.jangada.planner.transform.NamedOutputRecord;
import dev.jangada.planner.transform.Pair;
import dev.jangada.planner.transform.Throwables;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Passes the elements of one sink to the job's output format. It adds an {@link OutputRecord} for each element, by
 * which runs are compared. For a user-defined format that record is the element's text form, because the bytes of such
 * a file cannot be attributed to single records.
 */
final class OutputWriter {

    private final OutputSpec spec;
    private final boolean hasConstantName;
    private final @Nullable ElementTypes types;
    private final List<OutputRecord> records;
    private final Set<Utf8> savedKeys = new HashSet<>();

    /** Receives the files of a user-defined format and the written objects. */
    private final WrittenOutputs written;

    /** The open writers of a user-defined format, by output. */
    private final Map<String, WriteFormat.Writer<Object>> writers = new LinkedHashMap<>();

    /** The first failure of the format. It ends the run even if a function catches it. */
    private @Nullable LocalRunException failure;

    /** Creates a writer that appends to {@code records} and {@code written}. */
    OutputWriter(SinkNode sink, List<OutputRecord> records, WrittenOutputs written) {
        this.spec = sink.output();
        this.hasConstantName = sink.name().isPresent();
        this.types = sink.types().orElse(null);
        this.records = records;
        this.written = written;
        if (types != null && spec.isUserDefined() && (sink.naming().isEmpty() || hasConstantName)) {
            writer(sink.name().orElse(""), types);
        }
    }

    private WriteFormat.Writer<Object> writer(String output, ElementTypes elementTypes) {
        return writers.computeIfAbsent(output, absent -> {
            try {
                return spec.format().open(written.file(output), elementTypes.valueType());
            } catch (IOException | RuntimeException e) {
                throw fail(e);
            }
        });
    }

    void write(Object last) {
        if (types == null) {
            return;
        }
        String output = "";
        Object element = last;
        if (last instanceof NamedOutputRecord named) {
            output = spec.isUserDefined() ? OutputNames.directory(named.output()) : named.output();
            (spec.isUserDefined() ? OutputNames.pathErrorMessage(output) : OutputNames.errorMessage(output))
                    .filter(message -> !hasConstantName)
                    .ifPresent(message -> {
                        throw new LocalRunException(message);
                    });
            element = named.element();
        }
        ByteSink text = new ByteSink(64);
        if (types.keyType().isEmpty()) {
            written.add(output, LocalShuffle.decode(types.valueType(), Encoding.encode(types.valueType(), element)));
        }
        if (spec.isUserDefined()) {
            writeUserDefined(writer(output, types), element);
            appendUnchecked(types.valueType(), element, text);
        } else if (spec.destination() == Destination.DATA_SET) {
            renderSaved(types, (Pair) element, text);
        } else {
            render(types, element, text);
        }
        records.add(new OutputRecord(output, Utf8.wrap(text.bytes(), 0, text.length())));
    }

    private void writeUserDefined(WriteFormat.Writer<Object> open, Object record) {
        try {
            open.write(record);
        } catch (IOException | RuntimeException e) {
            throw fail(e);
        }
    }

    private void render(ElementTypes elementTypes, Object element, ByteSink text) {
        TextWriteFormat format = (TextWriteFormat) spec.format();
        Type<Object> valueType = elementTypes.valueType();
        try {
            if (elementTypes.keyType().isEmpty()) {
                byte[] record = encode(valueType, element);
                format.forRecords(valueType).renderRecord(record, 0, record.length, text);
            } else {
                Type<Object> keyType = elementTypes.keyType().get();
                byte[] key = encode(keyType, ((Pair) element).key());
                byte[] value = encode(valueType, ((Pair) element).value());
                format.forPairs(keyType, valueType).renderPair(key, 0, key.length, value, 0, value.length, text);
            }
        } catch (FormatException e) {
            throw fail(e);
        }
    }

    /**
     * Shows an entry of a saved data set as key, tab and value. A data set can hold any text, so nothing is rejected.
     */
    private void renderSaved(ElementTypes elementTypes, Pair pair, ByteSink text) {
        Type<Object> keyType = elementTypes.keyType().orElseThrow();
        appendUnchecked(keyType, pair.key(), text);
        if (!savedKeys.add(Utf8.wrap(encode(keyType, pair.key())))) {
            throw new LocalRunException("the key " + PrintableText.quoted(text.bytes(), 0, text.length())
                    + " has several values, and a data set has one for each key: reduce them to one");
        }
        text.write((byte) '\t');
        appendUnchecked(elementTypes.valueType(), pair.value(), text);
        text.write((byte) '\n');
    }

    private static void appendUnchecked(Type<Object> type, Object value, ByteSink text) {
        byte[] encoded = encode(type, value);
        type.render(encoded, 0, encoded.length, text);
    }

    private static byte[] encode(Type<Object> type, Object value) {
        return Encoding.encode(type, value).toByteArray();
    }

    /** Completes the files of a user-defined format. */
    void finish() {
        closeWriters();
        if (failure != null) {
            throw failure;
        }
    }

    private void closeWriters() {
        for (String output : List.copyOf(writers.keySet())) {
            try {
                Objects.requireNonNull(writers.remove(output)).close();
            } catch (IOException | RuntimeException e) {
                throw fail(e);
            }
        }
    }

    /** Closes the format's writer after the run has failed. */
    void abort(Throwable runFailure) {
        try {
            closeWriters();
        } catch (LocalRunException e) {
            runFailure.addSuppressed(e);
        }
    }

    private LocalRunException fail(Exception thrown) {
        LocalRunException described = new LocalRunException(
                thrown instanceof FormatException || thrown instanceof JobDefinitionException
                        ? String.valueOf(thrown.getMessage())
                        : "the format '" + spec.format().id() + "' failed to write the output: "
                                + Throwables.describe(thrown),
                thrown);
        if (failure == null) {
            failure = described;
        }
        return described;
    }
}
