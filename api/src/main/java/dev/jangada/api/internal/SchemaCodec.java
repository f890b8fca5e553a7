package dev.jangada.api.internal;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.ColumnLayout;
import dev.jangada.api.internal.codec.ColumnWriter;
import dev.jangada.api.internal.codec.FieldCodec;
import dev.jangada.api.internal.codec.ListCodec;
import dev.jangada.api.internal.codec.MapCodec;
import dev.jangada.api.internal.codec.OptionalCodec;
import dev.jangada.api.internal.codec.RecordCodec;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.ComponentCodecs;
import dev.jangada.api.type.EnumType;
import dev.jangada.api.type.PrimitiveTypes;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.ScalarCodec;
import dev.jangada.api.type.ScalarType;
import dev.jangada.api.type.Type;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes how the keys or the values of a named data set are encoded, such as {@code record(user:string,time:long)}. It is saved with
 * them, so that they can be shown without the program's classes, and are never decoded as something else. The grammar is in
 * {@code docs/internals/formats/data-set.md}. Immutable.
 */
public final class SchemaCodec {
    /** Of {@code String} and {@link Utf8}. */
    public static final SchemaCodec TEXT = new SchemaCodec("text");

    /** Of {@code byte[]}. Values of this schema are the contents of files. */
    public static final SchemaCodec BYTES = new SchemaCodec("bytes");

    private final String text;
    private final FieldCodec coding;

    private SchemaCodec(String text) {
        this.text = text;
        this.coding = coding(text, true);
    }

    /**
     * The schema of a type.
     *
     * @throws JobDefinitionException when it is a type of the user's own
     */
    public static SchemaCodec of(Type<?> type) {
        if (type == Type.STRING) {
            return TEXT;
        } else if (type instanceof ScalarType<?> single) {
            return new SchemaCodec(single.schema());
        } else if (type instanceof RecordType<?> record) {
            return new SchemaCodec(describe(record.recordClass()));
        }
        throw new JobDefinitionException("a data set can't hold the type " + type.name()
                + ", which only your program could read: make it a record, text or a number");
    }

    /**
     * The schema that {@link #toString} has written.
     *
     * @throws IllegalArgumentException when it is none
     */
    public static SchemaCodec parse(String text) {
        try {
            return new SchemaCodec(text);
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("'" + text + "' is no schema", e);
        }
    }

    private static String describe(java.lang.reflect.Type type) {
        Class<?> plain = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        ScalarType<?> single = PrimitiveTypes.single(plain);
        if (single != null) {
            return single.schema();
        } else if (plain.isRecord()) {
            return Arrays.stream(plain.getRecordComponents())
                    .map(component -> component.getName() + ":" + describe(component.getGenericType()))
                    .collect(Collectors.joining(",", "record(", ")"));
        }
        return Arrays.stream(((ParameterizedType) type).getActualTypeArguments())
                .map(SchemaCodec::describe)
                .collect(Collectors.joining(",", plain.getSimpleName().toLowerCase(Locale.ROOT) + "(", ")"));
    }

    private static FieldCodec coding(String text, boolean isLast) {
        int open = text.indexOf('(');
        String word = open < 0 ? text : text.substring(0, open);
        List<String> within = open < 0 ? List.of() : split(text.substring(open + 1, text.length() - 1));
        ComponentCodecs component = new ComponentCodecs(word, List.of(SchemaCodec.class));
        return switch (word) {
            case "enum" -> ScalarCodec.of(word, EnumType.ofNames(within), isLast);
            case "list" -> new ListCodec(component, coding(within.get(0), false));
            case "optional" -> new OptionalCodec(coding(within.get(0), isLast));
            case "map" -> new MapCodec(component, coding(within.get(0), false), coding(within.get(1), false));
            case "record" -> record(within, isLast);
            default ->
                ScalarCodec.of(
                        word,
                        PrimitiveTypes.named(word)
                                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is no schema")),
                        isLast);
        };
    }

    private static RecordCodec record(List<String> components, boolean isLast) {
        List<String> names = new ArrayList<>();
        List<FieldCodec> codings = new ArrayList<>();
        for (String component : components) {
            int colon = component.indexOf(':');
            names.add(component.substring(0, colon));
            codings.add(coding(component.substring(colon + 1), isLast && names.size() == components.size()));
        }
        return RecordCodec.ofArrays(names, codings);
    }

    /** Splits at the commas that are in no brackets. */
    private static List<String> split(String text) {
        List<String> pieces = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            depth += c == '(' ? 1 : c == ')' ? -1 : 0;
            if (c == ',' && depth == 0) {
                pieces.add(text.substring(start, i));
                start = i + 1;
            }
        }
        pieces.add(text.substring(start));
        return pieces;
    }

    /** Whether what was encoded by one of the two can be decoded by the other. */
    public boolean matches(SchemaCodec other) {
        return equals(other) || (isRaw() && other.isRaw());
    }

    private boolean isRaw() {
        return equals(TEXT) || equals(BYTES);
    }

    /**
     * Appends an encoded value as {@code writeText()} shows it.
     *
     * @param endsLine whether nothing follows it, so that a text may have tabs
     * @return false if a reader of lines would take it for other lines or columns
     */
    public boolean render(Utf8 encoded, boolean endsLine, ByteSink out) {
        int start = out.length();
        ColumnWriter line = new ColumnWriter(out);
        coding.writeColumns(encoded.bytes(), encoded.offset(), encoded.offset() + encoded.length(), line);
        Utf8 shown = Utf8.wrap(out.bytes(), start, out.length() - start);
        if (shown.indexOf('\n') >= 0) {
            return false;
        }
        return (endsLine && isRaw()) || ColumnLayout.count(shown) == line.columns();
    }

    /** An encoded value as text, with tabs between the components of a record. */
    public Utf8 render(Utf8 encoded) {
        if (isRaw()) {
            return encoded;
        }
        ByteSink out = new ByteSink(64);
        render(encoded, true, out);
        return Utf8.wrap(out.bytes(), 0, out.length());
    }

    /**
     * Encodes the value that a text shows.
     *
     * @throws IllegalArgumentException when it shows none of this schema
     */
    public Utf8 encode(Utf8 shown) {
        ByteSink out = new ByteSink(64);
        try {
            if (coding instanceof RecordCodec record) {
                ColumnLayout columns = ColumnLayout.of(record);
                columns.check(true);
                record.encode(record.read(columns.read(shown)), out);
            } else {
                coding.encode(((ScalarCodec) coding).type().parse(shown), out);
            }
        } catch (JobDefinitionException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("it " + e.getMessage(), e);
        }
        return Utf8.wrap(out.bytes(), 0, out.length());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SchemaCodec schema && text.equals(schema.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
