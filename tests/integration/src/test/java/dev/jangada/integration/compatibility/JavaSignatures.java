package dev.jangada.integration.compatibility;

import dev.jangada.api.annotation.Experimental;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the public types and members of an artifact. The output of {@code javap} would depend on the JDK. */
final class JavaSignatures {
    private static final Pattern QUALIFIED_NAME = Pattern.compile("\\b[a-z]\\w*(\\.[\\w$]+)+");
    private static final int MODIFIERS =
            Modifier.PUBLIC | Modifier.PROTECTED | Modifier.STATIC | Modifier.FINAL | Modifier.ABSTRACT;

    /** The artifacts that users compile against. */
    enum Artifact {
        API("api.JobDefinition", "api\\.(?!internal\\.).*"),
        CLIENT("client.Jangada", "client\\.[^.]*"),
        // Applications start the cluster through the client.
        EMBEDDED("embedded.EmbeddedStartException", "embedded\\.EmbeddedStartException"),
        EXEC("exec.Exec", "exec\\.[^.]*"),
        SQL("sql.Sql", "sql\\.[^.]*"),
        TABLES("tables.Csv", "tables\\.[^.]*"),
        TESTING("testing.LocalRun", "testing\\.[^.]*");

        private final String member;
        private final Pattern publicClasses;

        Artifact(String member, String publicClasses) {
            this.member = "dev.jangada." + member;
            this.publicClasses = Pattern.compile("dev\\.jangada\\." + publicClasses);
        }

        boolean offers(String className) {
            return publicClasses.matcher(className).matches();
        }
    }

    private JavaSignatures() {}

    /** Returns whether a line names a class that is neither in the JDK nor meant for users. */
    static boolean mentionsAnInternalClass(String line) {
        return QUALIFIED_NAME
                .matcher(line)
                .results()
                .map(MatchResult::group)
                .anyMatch(name -> !name.startsWith("java.")
                        && Stream.of(Artifact.values()).noneMatch(each -> each.offers(name)));
    }

    private static List<String> classNames(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.map(file -> root.relativize(file).toString())
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.replaceFirst("\\.class$", "").replaceAll("[/\\\\]", "."))
                    .sorted()
                    .toList();
        }
    }

    /** Returns a block of lines for each type, with an empty line between the blocks. */
    static String of(Artifact artifact) throws Exception {
        Path location = Path.of(Class.forName(artifact.member)
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        List<String> names;
        try (FileSystem jar = Files.isDirectory(location) ? null : FileSystems.newFileSystem(location)) {
            names = classNames(jar == null ? location : jar.getPath("/")).stream()
                    .filter(artifact::offers)
                    .toList();
        }
        List<String> blocks = new ArrayList<>();
        for (String name : names) {
            Class<?> type = Class.forName(name, false, JavaSignatures.class.getClassLoader());
            if (isVisible(type)) {
                blocks.add(header(type) + "\n" + String.join("", members(type)));
            }
        }
        return String.join("\n", blocks).replaceAll("java\\.lang\\.(?=[A-Z])", "");
    }

    private static boolean isVisible(Class<?> type) {
        return isVisible(type.getModifiers())
                && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static String header(Class<?> type) {
        Type superclass = type.getGenericSuperclass();
        return mark(type)
                + Modifier.toString(type.getModifiers() & MODIFIERS)
                + (type.isSealed() ? " sealed" : "")
                + (type.isInterface() ? " interface " : " class ")
                + type.getName()
                + typeParameters(type.getTypeParameters())
                + (superclass == null || superclass == Object.class ? "" : " extends " + superclass.getTypeName())
                + list(type.isInterface() ? " extends " : " implements ", type.getGenericInterfaces());
    }

    /** The compatibility checks leave out what has this mark. The mark on a type covers its nested types. */
    private static String mark(AnnotatedElement element) {
        if (element.isAnnotationPresent(Experimental.class)) {
            return "@Experimental ";
        }
        return element instanceof Class<?> type && type.getEnclosingClass() != null
                ? mark(type.getEnclosingClass())
                : "";
    }

    private static List<String> members(Class<?> type) {
        return Stream.<Member[]>of(type.getDeclaredFields(), type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Stream::of)
                .filter(member -> isVisible(member.getModifiers()) && !member.isSynthetic())
                .sorted(Comparator.comparing(Member::getName).thenComparing(JavaSignatures::signature))
                .map(member -> "    " + mark((AnnotatedElement) member)
                        + Modifier.toString(member.getModifiers() & MODIFIERS) + " " + signature(member) + "\n")
                .toList();
    }

    private static String signature(Member member) {
        if (member instanceof Field field) {
            return field.getGenericType().getTypeName() + " " + field.getName();
        }
        Executable executable = (Executable) member;
        String name = member instanceof Method method
                ? method.getGenericReturnType().getTypeName() + " " + method.getName()
                : member.getDeclaringClass().getSimpleName();
        String parameters = list("", executable.getGenericParameterTypes());
        return (typeParameters(executable.getTypeParameters()) + " " + name).strip()
                + "(" + (executable.isVarArgs() ? parameters.replaceFirst("\\[]$", "...") : parameters) + ")"
                + list(" throws ", executable.getGenericExceptionTypes());
    }

    private static String typeParameters(TypeVariable<?>[] variables) {
        List<String> declarations = Stream.of(variables)
                .map(variable -> variable.getName()
                        + (variable.getBounds()[0] == Object.class ? "" : list(" extends ", variable.getBounds())))
                .toList();
        return declarations.isEmpty() ? "" : "<" + String.join(", ", declarations) + ">";
    }

    private static String list(String prefix, Type[] types) {
        return types.length == 0
                ? ""
                : prefix
                        + String.join(
                                ", ", Stream.of(types).map(Type::getTypeName).toList());
    }
}
