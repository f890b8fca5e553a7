package dev.jangada.api.internal.codec;

import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.RecordType;

/** Encodes one component of a {@link RecordType} so that encodings compare as unsigned bytes as values do. */
public interface FieldCodec {
    /** Says that an Optional is empty, or that a List has no more elements: a shorter one comes first. */
    byte ABSENT = 0;
    /** Says that an element follows. */
    byte PRESENT = 1;

    /** The type as it is declared, without packages. */
    String typeName();

    /** Appends the encoding of a value. */
    void encode(Object value, ByteSink out);

    /** Where the component that begins at {@code at} ends; -1 or more than {@code end} if it does not. */
    int end(byte[] bytes, int at, int end);

    /** Takes the value from the bytes that come next. It stays what it is when they change. */
    Object decode(FieldReader in);

    /** How many columns text has for it when it is empty: always so many, unless there is a List in it. */
    int columns();

    /** Tells the names of these columns. */
    void nameColumns(String name, ColumnLayout names);

    /** Appends the columns of an encoded value. */
    void writeColumns(byte[] bytes, int from, int to, ColumnWriter out);

    /** The value of the next columns of a line. */
    Object read(ColumnReader line);
}
