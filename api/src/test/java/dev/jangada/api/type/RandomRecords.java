package dev.jangada.api.type;

import dev.jangada.api.text.Utf8;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** Generates and compiles record classes with random components, which may include earlier generated classes. */
final class RandomRecords {
    private static final String[] PLAIN = {"long", "int", "double", "boolean"};
    private static final String[] SINGLE = {
        "String", "Utf8", "Long", "Integer", "Double", "Boolean", "Instant", "Color", "byte[]"
    };
    private static final int MAX_DEPTH = 2;

    private final Random random;
    private int written;

    private RandomRecords(Random random) {
        this.random = random;
    }

    static List<Class<? extends Record>> compile(int count, Random random, Path directory) throws Exception {
        StringBuilder source = new StringBuilder("""
                import dev.jangada.api.text.Utf8;
                import java.time.Instant;
                import java.util.*;

                public class Made {
                  public enum Color { RED, GREEN, BLUE }
                """);
        RandomRecords records = new RandomRecords(random);
        while (records.written < count) {
            source.append(records.next());
        }
        Path file = Files.writeString(directory.resolve("Made.java"), source.append("}\n"));
        compile(file, directory);
        URLClassLoader loader = new URLClassLoader(new URL[] {directory.toUri().toURL()}, Utf8.class.getClassLoader());
        List<Class<? extends Record>> classes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            classes.add(loader.loadClass("Made$R" + i).asSubclass(Record.class));
        }
        return classes;
    }

    private static void compile(Path file, Path directory) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        List<String> options = List.of("-proc:none", "-nowarn", "-cp", classPath, "-d", directory.toString());
        try (var files = compiler.getStandardFileManager(null, Locale.ROOT, null)) {
            if (!compiler.getTask(null, files, null, options, null, files.getJavaFileObjects(file))
                    .call()) {
                throw new IOException("the records do not compile");
            }
        }
    }

    private String next() {
        List<String> components = new ArrayList<>();
        for (int i = 1 + random.nextInt(4); i > 0; i--) {
            String type = random.nextInt(4) == 0 ? PLAIN[random.nextInt(PLAIN.length)] : type(0);
            components.add(type + " c" + i);
        }
        return "  public record R" + written++ + "(" + String.join(", ", components) + ") {}\n";
    }

    private String type(int depth) {
        int kind = random.nextInt(depth == MAX_DEPTH ? 6 : 10);
        return switch (kind) {
            case 5 -> written == 0 ? "Long" : "R" + random.nextInt(written);
            case 6 -> "Map<" + key() + ", " + type(depth + 1) + ">";
            case 7 -> "List<" + type(depth + 1) + ">";
            case 8, 9 -> "Optional<" + type(depth + 1) + ">";
            default -> SINGLE[random.nextInt(SINGLE.length)];
        };
    }

    private String key() {
        return SINGLE[random.nextInt(SINGLE.length - 1)];
    }
}
