package dev.jangada.tables.inspect;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.api.type.Type;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.PartitionPath;
import dev.jangada.tables.model.Shape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;

/**
 * Reads a file as one record: the source code of a record class that fits it. Types come from the file's schema if it has
 * one. The first rows decide the types of text, and which components are an {@code Optional}.
 *
 * @param view reads the rows
 * @param className the name of the record class
 * @param allFiles the names of all files of the table, whose {@code key=value} directories decide the types of those columns
 */
public record RecordSuggestion(JsonView view, String className, List<String> allFiles) implements ReadFormat<String> {

    private static final int SAMPLE_ROWS = 10_000;

    /** A record cannot have components with the names of the methods of {@code Object}. */
    private static final Set<String> RESERVED =
            Set.of("clone", "finalize", "getClass", "hashCode", "notify", "notifyAll", "toString", "wait");

    @Override
    public String id() {
        return "record-suggestion";
    }

    @Override
    public Type<String> type() {
        return Type.STRING;
    }

    @Override
    public boolean isSplittable() {
        return false;
    }

    @Override
    public boolean readsSequentially(String fileName) {
        return false;
    }

    @Override
    public Reader<String> open(InputRange file) throws IOException {
        FileFormat format = view.formatOf(file).orElse(view.formats());
        List<Shape.Field> declared = format.describe(file).fields();
        ValueSurvey survey = new ValueSurvey();
        long rows = 0;
        try (Reader<Utf8> lines = view.open(file)) {
            for (int seen = 0; seen < SAMPLE_ROWS && lines.next(); seen++) {
                try {
                    JsonFormat.parse(lines.record(), parser -> survey.add(parser, format instanceof CsvDialect));
                    rows++;
                } catch (BadRecordException e) {
                    if (rows == 0) {
                        throw new FormatException(
                                "bad record in file " + file.fileName() + ", " + lines.position() + ": "
                                        + e.getMessage(),
                                e);
                    }
                }
            }
        }
        Map<String, Shape.Field> fields = new LinkedHashMap<>();
        for (Shape.Field field : declared) {
            boolean isComplete = survey.member(field.column()).isComplete(rows);
            fields.put(
                    field.column(),
                    isComplete ? Shape.Field.of(field.column(), field.shape().content()) : field);
        }
        survey.fields()
                .forEach(field -> fields.merge(
                        field.column(), field, (stored, seen) -> format instanceof CsvDialect ? seen : stored));
        ValueSurvey directories = new ValueSurvey();
        allFiles.forEach(name -> directories.addTexts(PartitionPath.parse(name)));
        directories.fields().forEach(field -> fields.put(field.column(), field));
        if (fields.isEmpty()) {
            throw new FormatException("file " + file.fileName() + " has no columns");
        }
        return one("// Suggested from the first " + rows + " rows of "
                + PrintableText.ofLine(file.fileName()).replace("\\", "/")
                + ". Remove the components that you do not need.\n"
                + new Source().of(className, List.copyOf(fields.values())));
    }

    private static Reader<String> one(String text) {
        return new Reader<>() {
            private int calls;

            @Override
            public boolean next() {
                return calls++ == 0;
            }

            @Override
            public String record() {
                return text;
            }

            @Override
            public long offset() {
                return 0;
            }

            @Override
            public long bytesRead() {
                return 0;
            }
        };
    }

    /** Returns a name in camel case, made of the ASCII letters and digits of a column's name. */
    public static String camelCase(String column, boolean isClass) {
        StringBuilder name = new StringBuilder();
        for (String word : column.split("[^A-Za-z0-9]+")) {
            if (!word.isEmpty()) {
                String rest = word.substring(1);
                name.append(
                                name.isEmpty() && !isClass
                                        ? Character.toLowerCase(word.charAt(0))
                                        : Character.toUpperCase(word.charAt(0)))
                        .append(word.equals(word.toUpperCase(Locale.ROOT)) ? rest.toLowerCase(Locale.ROOT) : rest);
            }
        }
        boolean isValid = SourceVersion.isName(name) && !RESERVED.contains(name.toString());
        return isValid
                ? name.toString()
                : (isClass ? "Row" : "column")
                        + (name.isEmpty() ? "" : camelCase("x " + name, false).substring(1));
    }

    /** The declarations of a record class and its nested ones, and their imports. */
    private static final class Source {

        private final Set<String> imports = new TreeSet<>();
        private final List<String> declarations = new ArrayList<>();

        /** Starts with the names that the generated code uses itself. */
        private final Set<String> classNames = new HashSet<>(Set.of(
                "List",
                "Map",
                "Optional",
                "String",
                "Long",
                "Integer",
                "Double",
                "Boolean",
                "Record",
                "Column",
                "Decimal"));

        String of(String className, List<Shape.Field> fields) {
            declare(className, fields);
            return imports.stream().map(name -> "import " + name + ";\n").collect(Collectors.joining()) + "\n"
                    + String.join("\n", declarations);
        }

        private String declare(String wantedName, List<Shape.Field> fields) {
            String name = unique(wantedName, classNames);
            int place = declarations.size();
            declarations.add("");
            Set<String> names = new HashSet<>();
            List<String> columns = fields.stream().map(Shape.Field::column).toList();
            List<String> components = new ArrayList<>();
            for (Shape.Field field : fields) {
                String component = unique(camelCase(field.column(), false), names);
                boolean matches =
                        ColumnNames.matches(component, columns).equals(List.of(columns.indexOf(field.column())));
                components.add("\n        "
                        + (matches ? "" : "@" + use("dev.jangada.tables.Column") + "(" + literal(field.column()) + ") ")
                        + decimal(field.shape().content()) + type(field.shape(), field.column(), false) + " "
                        + component);
            }
            declarations.set(place, "record " + name + "(" + String.join(",", components) + ") {}\n");
            return name;
        }

        private static String unique(String wanted, Set<String> used) {
            String name = wanted;
            for (int number = 2; !used.add(name); number++) {
                name = wanted + number;
            }
            return name;
        }

        private static String literal(String text) {
            return text.chars()
                    .mapToObj(
                            c -> c < ' ' ? String.format("\\%03o", c) : (c == '"' || c == '\\' ? "\\" : "") + (char) c)
                    .collect(Collectors.joining("", "\"", "\""));
        }

        private String decimal(Shape shape) {
            return shape instanceof Shape.Scalar scalar && scalar.precision() > 0
                    ? "@" + use("dev.jangada.tables.Decimal") + "(precision = " + scalar.precision() + ", scale = "
                            + scalar.scale() + ") "
                    : "";
        }

        private String type(Shape shape, String column, boolean isArgument) {
            if (shape instanceof Shape.Scalar scalar) {
                Class<?> boxed = scalar.kind().valueClass();
                boolean isImported = scalar.kind() != Primitive.BYTES
                        && !boxed.getPackageName().equals("java.lang");
                return isImported ? use(boxed.getName()) : isArgument ? boxed.getSimpleName() : scalar.typeName();
            } else if (shape instanceof Shape.Maybe maybe) {
                return use("java.util.Optional") + "<" + type(maybe.content(), column, true) + ">";
            } else if (shape instanceof Shape.ListOf list) {
                return use("java.util.List") + "<" + type(list.element(), column, true) + ">";
            } else if (shape instanceof Shape.MapOf map) {
                String key = type(map.key(), column + " key", true);
                return use("java.util.Map") + "<" + (key.equals("byte[]") ? use(Utf8.class.getName()) : key) + ", "
                        + type(map.value(), column, true) + ">";
            }
            return declare(camelCase(column, true), ((Shape.Struct) shape).fields());
        }

        private String use(String className) {
            imports.add(className);
            return className.substring(className.lastIndexOf('.') + 1);
        }
    }
}
