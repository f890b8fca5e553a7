package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;
import java.util.Optional;

/**
 * Encodes one component of a record, and converts it to and from text columns. Encodings compare as unsigned bytes in
 * the same way as the values compare. Only a {@link NullableCodec} or an {@link OptionalCodec} accepts and returns
 * null, and only a record calls it so. Implementations are thread-safe.
 */
public interface FieldCodec {
    /** Marks null or an empty Optional. It is less than {@link #PRESENT}, so these sort first. */
    byte ABSENT = 0;
    /** Marks that an element follows. */
    byte PRESENT = 1;

    /** Returns the declared type of the component, without package names. */
    String typeName();

    /** Appends the encoding of a value. */
    void encode(Object value, ByteSink out);

    /**
     * Returns the end of the encoding that starts at {@code at}. If it is truncated, returns -1 or an index beyond
     * {@code end}.
     */
    int end(byte[] bytes, int at, int end);

    /** Decodes the next value. The result is never a view of the reader's bytes. */
    Object decode(FieldReader in);

    /**
     * Returns the kind that has this encoding, if there is one. A kind of strings also needs a {@link NullableCodec}.
     */
    default Optional<DirectField> direct() {
        return Optional.empty();
    }

    /** Returns the number of text columns. A List counts as one column, as it does when it is empty. */
    int columns();

    /** Adds the names of the text columns to a layout. */
    void nameColumns(String name, ColumnLayout names);

    /** Appends the columns of an encoded value. */
    void writeColumns(byte[] bytes, int from, int to, ColumnWriter out);

    /** Parses a value from the next columns of a line. */
    Object read(ColumnReader line);
}
