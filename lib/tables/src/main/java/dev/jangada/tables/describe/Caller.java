package dev.jangada.tables.describe;

import dev.jangada.api.type.JsonValue;
import dev.jangada.tables.csv.OptionSpelling;
import dev.jangada.tables.model.TextValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The language in which a user reads a table. A message spells an option as that user would write it. */
public enum Caller implements OptionSpelling {
    /** Java with a record class. */
    RECORD,
    /** Java with rows. */
    JAVA,
    PYTHON,
    SQL,
    COMMAND;

    private static final Map<String, String> SQL_TYPES = Map.of("string", "VARCHAR", "long", "BIGINT");

    /** Returns an option with its value. */
    public String option(TableOption option, String value) {
        boolean isFlag = value.equals("true") || value.equals("false");
        boolean isBare = isFlag || (option == TableOption.SKIP_LINES);
        return switch (this) {
            case RECORD, JAVA -> ".option(\"" + option.id() + "\", " + literal(value) + ")";
            case PYTHON ->
                option.id() + "="
                        + (isBare
                                ? value.substring(0, 1).toUpperCase(Locale.ROOT) + value.substring(1)
                                : literal(value));
            case SQL -> option.id() + " = " + (isBare ? value : literal(value));
            case COMMAND -> "--read " + word(option.id() + "=" + value);
        };
    }

    @Override
    public String spell(String name, String value, String method) {
        return this == RECORD ? "." + method : option(TableOption.named(name), value);
    }

    @Override
    public String place() {
        return this == SQL ? ". These are arguments of read_csv or read_json, or --read TABLE.OPTION=VALUE" : "";
    }

    @Override
    public String encodingAdvice() {
        return "name the encoding, as with "
                + spell("encoding", "windows-1252", "encoding(Charset.forName(\"windows-1252\"))")
                + (this == SQL ? " in read_csv, or --read TABLE.encoding=windows-1252" : "");
    }

    /** Returns what declares the type of a column. */
    String type(String column, String type) {
        return switch (this) {
            case RECORD -> "a component of the type " + (type.equals("string") ? "String" : type);
            case JAVA, COMMAND -> option(TableOption.TYPES, column + ":" + type);
            case PYTHON -> "types={" + literal(column) + ": " + literal(type) + "}";
            case SQL ->
                "types = {" + literal(column) + ": "
                        + literal(SQL_TYPES.getOrDefault(type, type.toUpperCase(Locale.ROOT))) + "}";
        };
    }

    /** Returns what gives the pattern of the dates in a column. */
    String pattern(String column, String pattern) {
        return this == RECORD
                ? ".pattern(" + literal(column) + ", " + literal(pattern) + ")"
                : option(TableOption.PATTERNS, pattern);
    }

    /** Returns what gives the decimal separator of a column. */
    String decimalSeparator(String column, boolean isComma) {
        return this == RECORD
                ? (isComma ? ".decimalComma(" : ".decimalPoint(") + literal(column) + ")"
                : option(TableOption.DECIMAL_COMMA, String.valueOf(isComma));
    }

    /** Returns what makes a text a missing value in a column. */
    String nulls(String column, String text) {
        return this == RECORD
                ? ".nullsIn(" + literal(column) + ", " + literal(text) + ")"
                : option(TableOption.NULLS, text);
    }

    /** Returns what leaves out bad rows. */
    String skipping() {
        return this == RECORD ? ".rejects(NAME)" : option(TableOption.ON_ERROR, "skip");
    }

    /**
     * Returns the message for a job that uses a column with several readings.
     *
     * @param readings each reading other than text, with the option that chooses it
     * @param textType the type that keeps the values as they are written
     */
    String doubt(String column, String cause, List<String> readings, String textType) {
        List<String> all = new ArrayList<>(readings);
        all.add((all.isEmpty() ? "" : "or ") + "the text as it is written with " + type(column, textType));
        return "the column " + TextValues.quote(column) + " is ambiguous, because " + cause + ". Choose a reading: "
                + String.join("; ", all)
                + place();
    }

    private String literal(String text) {
        return this == SQL
                ? "'" + text.replace("'", "''") + "'"
                : JsonValue.ofString(text).toString();
    }

    private static String word(String text) {
        return text.matches("[-\\w=:/.,]*") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
