package dev.jangada.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the signatures of the public API with a committed file, so that every change to the API is visible in
 * review. After an intended change, run this test with {@code -Dgolden.update=true} and commit the file.
 *
 * <p>The signatures are formatted here, because the output of {@code javap} and {@code toGenericString()} depends
 * on the JDK version.
 */
class PublicApiTest {
    private static final Path GOLDEN = Path.of("src/test/resources/public-api.txt");
    private static final String INTERNAL = "dev.jangada.api.internal.";
    private static final int MODIFIERS =
            Modifier.PUBLIC | Modifier.PROTECTED | Modifier.STATIC | Modifier.FINAL | Modifier.ABSTRACT;

    @Test
    void signaturesMatchTheCommittedFile() throws Exception {
        String signatures = signatures();
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(GOLDEN, signatures);
        }

        assertThat(signatures.lines().toList())
                .as("if you changed the API on purpose, run this test with -Dgolden.update=true and commit " + GOLDEN)
                .containsExactlyElementsOf(Files.readAllLines(GOLDEN));
    }

    @Test
    void noSignatureMentionsAnInternalClass() throws Exception {
        assertThat(signatures().lines()).noneMatch(line -> line.contains(INTERNAL));
    }

    private static String signatures() throws Exception {
        Path classes = Path.of(JobDefinition.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        List<String> names;
        try (Stream<Path> files = Files.walk(classes)) {
            names = files.map(file -> classes.relativize(file)
                            .toString()
                            .replace('\\', '/')
                            .replace('/', '.'))
                    .filter(name -> name.endsWith(".class") && !name.startsWith(INTERNAL))
                    .map(name -> name.substring(0, name.length() - ".class".length()))
                    .sorted()
                    .toList();
        }
        List<String> blocks = new ArrayList<>();
        for (String name : names) {
            Class<?> type = Class.forName(name, false, PublicApiTest.class.getClassLoader());
            if (isVisible(type)) {
                blocks.add(header(type) + "\n" + String.join("", members(type)));
            }
        }
        return String.join("\n", blocks).replace("java.lang.", "");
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
        return Modifier.toString(type.getModifiers() & MODIFIERS)
                + (type.isSealed() ? " sealed" : "")
                + (type.isInterface() ? " interface " : " class ")
                + type.getName()
                + typeParameters(type.getTypeParameters())
                + (superclass == null || superclass == Object.class ? "" : " extends " + superclass.getTypeName())
                + list(type.isInterface() ? " extends " : " implements ", type.getGenericInterfaces());
    }

    private static List<String> members(Class<?> type) {
        return Stream.<Member[]>of(type.getDeclaredFields(), type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Stream::of)
                .filter(member -> isVisible(member.getModifiers()) && !member.isSynthetic())
                .sorted(Comparator.comparing(Member::getName).thenComparing(PublicApiTest::signature))
                .map(member ->
                        "    " + Modifier.toString(member.getModifiers() & MODIFIERS) + " " + signature(member) + "\n")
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
