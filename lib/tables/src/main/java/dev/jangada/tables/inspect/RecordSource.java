package dev.jangada.tables.inspect;

import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;

/** Writes the Java declarations of a record class and its nested ones, and their imports. Owned by one thread. */
final class RecordSource {

    /** The JVM allows a method 255 words of parameters, and the engine's method handles need a few of them. */
    static final int MAX_COMPONENTS = 250;

    /** A record cannot have components with the names of the methods of {@code Object}. */
    private static final Set<String> RESERVED =
            Set.of("clone", "finalize", "getClass", "hashCode", "notify", "notifyAll", "toString", "wait");

    /** A nested record must not hide a class that the generated code or a typical job uses. */
    private static final String USED_CLASSES = "AnyTable Avro BigDecimal Charset Column Csv DataSet Decimal Instant Job"
            + " Json JsonValue List LocalDate LocalDateTime LocalTime Map Optional Parquet Row Text Type Utf8 Where";

    private final Set<String> imports = new TreeSet<>();
    private final List<String> declarations = new ArrayList<>();
    private final Set<String> classNames = new HashSet<>(List.of(USED_CLASSES.split(" ")));
    private final List<String> notes;

    /** Declares the classes, and describes in {@code notes} what they leave out. */
    RecordSource(String className, List<Shape.Field> fields, List<String> notes) {
        this.notes = notes;
        classNames.add(className);
        declare(className, fields);
    }

    /** Returns the imports, the comments and the declarations. */
    String text(List<String> comments) {
        return imports.stream().map(name -> "import " + name + ";\n").collect(Collectors.joining()) + "\n"
                + comments.stream()
                        // The compiler reads a Unicode escape even in a comment.
                        .map(line -> "// "
                                + line.replaceAll("(?<!\\\\)((?:\\\\\\\\)*\\\\)u", "$1\\\\u")
                                        .replaceAll("[\r\n]", " ") + "\n")
                        .collect(Collectors.joining())
                + String.join("\n", declarations);
    }

    private String declare(String name, List<Shape.Field> all) {
        List<Shape.Field> fields = all.subList(0, Math.min(all.size(), MAX_COMPONENTS));
        if (fields.size() < all.size()) {
            notes.add("Left out the last " + (all.size() - fields.size()) + " columns of " + name + ", starting with "
                    + TextValues.quote(all.get(fields.size()).column()) + ", because a record cannot have that many.");
        }
        int place = declarations.size();
        declarations.add("");
        boolean isBoxed = 2 * fields.size() > MAX_COMPONENTS; // A long or a double takes two words.
        Set<String> names = new HashSet<>();
        List<String> components = new ArrayList<>();
        for (Shape.Field field : fields) {
            String component = unique(camelCase(field.column(), false), names);
            String column = component.equals(field.column())
                    ? ""
                    : "@" + use("dev.jangada.tables.Column") + "(" + literal(field.column()) + ") ";
            components.add("\n        " + column + annotation(field.shape())
                    + type(field.shape(), field.column(), isBoxed) + " " + component);
        }
        declarations.set(place, "record " + name + "(" + String.join(",", components) + ") {}\n");
        return name;
    }

    /** Returns a name in camel case, made of the ASCII letters and digits of a column's name. */
    private static String camelCase(String column, boolean isClass) {
        StringBuilder name = new StringBuilder();
        String plain = Normalizer.normalize(column, Normalizer.Form.NFD).replaceAll("\\p{M}", "");
        for (String word : plain.substring(0, Math.min(60, plain.length())).split("[^A-Za-z0-9]+")) {
            if (!word.isEmpty()) {
                String rest = word.substring(1);
                name.append(
                                name.isEmpty() && !isClass
                                        ? Character.toLowerCase(word.charAt(0))
                                        : Character.toUpperCase(word.charAt(0)))
                        .append(word.equals(word.toUpperCase(Locale.ROOT)) ? rest.toLowerCase(Locale.ROOT) : rest);
            }
        }
        boolean isValid = SourceVersion.isName(name)
                && !RESERVED.contains(name.toString())
                && !(isClass && Class.forName(Object.class.getModule(), "java.lang." + name) != null);
        return isValid
                ? name.toString()
                : (isClass ? "Nested" : "column")
                        + (name.isEmpty() ? "" : camelCase("x " + name, false).substring(1));
    }

    private static String unique(String wanted, Set<String> used) {
        String name = wanted;
        for (int number = 2; !used.add(name); number++) {
            name = wanted + number;
        }
        return name;
    }

    /** Returns a Java string literal. */
    static String literal(String text) {
        return text.chars()
                .mapToObj(c -> c == '\t'
                        ? "\\t"
                        : c < ' ' || (c >= 0x7f && c <= 0xa0)
                                ? String.format("\\%03o", c)
                                : (c == '"' || c == '\\' ? "\\" : "") + (char) c)
                .collect(Collectors.joining("", "\"", "\""));
    }

    /** Returns the annotation that makes a copy store the values of a component as they are. */
    private String annotation(Shape shape) {
        if (shape.content() instanceof Shape.ListOf list) {
            return annotation(list.element());
        } else if (shape.content() instanceof Shape.MapOf map) {
            return annotation(map.value());
        } else if (shape.content() instanceof Shape.Scalar scalar && scalar.kind() == Primitive.DECIMAL) {
            return "@" + use("dev.jangada.tables.Decimal") + "(precision = " + scalar.precision() + ", scale = "
                    + scalar.scale() + ") ";
        } else if (shape.content() instanceof Shape.Scalar scalar
                && scalar.form().matches(".*nanos|duration .*")) {
            return "@" + use("dev.jangada.tables.Nanoseconds") + " ";
        }
        return "";
    }

    private String type(Shape shape, String column, boolean isBoxed) {
        if (shape instanceof Shape.Scalar scalar) {
            Class<?> boxed = scalar.kind().valueClass();
            boolean isImported =
                    scalar.kind() != Primitive.BYTES && !boxed.getPackageName().equals("java.lang");
            return isImported ? use(boxed.getName()) : isBoxed ? boxed.getSimpleName() : scalar.typeName();
        } else if (shape instanceof Shape.Maybe maybe) {
            return use("java.util.Optional") + "<" + type(maybe.content(), column, true) + ">";
        } else if (shape instanceof Shape.ListOf list) {
            return use("java.util.List") + "<" + type(list.element(), column, true) + ">";
        } else if (shape instanceof Shape.MapOf map) {
            String key = type(map.key(), column + " key", true);
            return use("java.util.Map") + "<" + (key.equals("byte[]") ? use(Utf8.class.getName()) : key) + ", "
                    + type(map.value(), column, true) + ">";
        }
        return declare(unique(camelCase(column, true), classNames), ((Shape.Struct) shape).fields());
    }

    /** Imports a class, and returns its simple name. */
    String use(String className) {
        imports.add(className);
        return className.substring(className.lastIndexOf('.') + 1);
    }
}
