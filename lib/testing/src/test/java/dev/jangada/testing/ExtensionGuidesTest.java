package dev.jangada.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs the examples in the guides to operators and types. */
class ExtensionGuidesTest {
    private static final Path GUIDES = Path.of("../../docs/guides");
    private static final Pattern JAVA_BLOCK = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    @TempDir
    Path directory;

    private int openConnections;

    record Page(String url, long hits) {}

    private Class<?> compile(String guide, String name) throws Exception {
        String code = JAVA_BLOCK
                .matcher(Files.readString(GUIDES.resolve(guide)))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains("public final class " + name))
                .findFirst()
                .orElseThrow();
        Path file = Files.writeString(directory.resolve(name + ".java"), code);
        Path api = Path.of(JobDefinition.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, errors, errors, "-proc:none", "-cp", api.toString(), file.toString());
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
        return new URLClassLoader(
                        new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())
                .loadClass(name);
    }

    private LocalRun runOf(String guide, String name) throws Exception {
        return LocalRun.of((JobDefinition) compile(guide, name).getConstructor().newInstance());
    }

    private <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Returns a connection on which every query finds the user ana in BR. */
    private Connection connect() {
        openConnections++;
        PreparedStatement statement = fake(
                PreparedStatement.class,
                (proxy, method, arguments) -> method.getName().equals("executeQuery") ? rows() : null);
        return fake(Connection.class, (proxy, method, arguments) -> {
            openConnections -= method.getName().equals("close") ? 1 : 0;
            return method.getName().equals("prepareStatement") ? statement : null;
        });
    }

    private ResultSet rows() {
        AtomicInteger row = new AtomicInteger();
        return fake(ResultSet.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "next" -> row.incrementAndGet() == 1;
            case "getString" -> arguments[0].equals(1) ? "ana" : "BR";
            default -> null;
        });
    }

    @Test
    void operatorLooksUpCountriesAndClosesItsConnections() throws Exception {
        Driver driver = fake(
                Driver.class, (proxy, method, arguments) -> method.getName().equals("connect") ? connect() : null);
        DriverManager.registerDriver(driver);
        try {
            LocalResult result = runOf("add-an-operator.md", "VisitsWithCountry")
                    .arg("database", "jdbc:fake")
                    .input("ana\t/a\n".repeat(501) + "bo\t/b\n")
                    .run();

            assertThat(result.output()).hasSize(502).endsWith("BR\t/a", "unknown\t/b");
            assertThat(openConnections).isZero();
        } finally {
            DriverManager.deregisterDriver(driver);
        }
    }

    @Test
    void customTypeSortsYears() throws Exception {
        LocalResult result = runOf("add-a-type.md", "LinesPerYear")
                .input("2026\n1969\n2026\n")
                .run();

        assertThat(result.output()).containsExactly("1969\t1", "2026\t2");
    }

    @Test
    void recordIsConvertedByItsSchema() throws Exception {
        Class<?> type = compile("add-a-type.md", "RecordMaps");
        Object maps = type.getConstructor(RecordType.class).newInstance(Type.record(Page.class));
        Map<String, String> map = Map.of("url", "/a", "hits", "3");

        assertThat(type.getMethod("toMap", Record.class).invoke(maps, new Page("/a", 3)))
                .isEqualTo(map);
        assertThat(type.getMethod("fromMap", Map.class).invoke(maps, map)).isEqualTo(new Page("/a", 3));
    }
}
