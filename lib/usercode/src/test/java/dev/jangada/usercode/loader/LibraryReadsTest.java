package dev.jangada.usercode.loader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LibraryReadsTest {
    private static final String LIBRARY = "dev.jangada.plans.WatchedLibrary";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            text | Files.readString | true | 11
            stream | new RandomAccessFile | true | 2
            address | URL.openStream | true | 49
            date | LocalDate.now | false | true
            reference | Math.random | false | true
            resource | | false | 202
            seeded | | false | 0
            """)
    void callIsNotedWhenItHappens(String method, @Nullable String call, boolean readsFile, String result)
            throws Exception {
        Path jar = directory.resolve("library.jar");
        String file = LIBRARY.replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("/" + file))) {
            out.putNextEntry(new JarEntry(file));
            in.transferTo(out);
        }
        Path rate = Files.writeString(directory.resolve("rate"), "11");
        try (UserClassLoader loader =
                new UserClassLoader(List.of(jar), getClass().getClassLoader())) {
            Class<?> library = Class.forName(LIBRARY, true, loader);
            assertThat(loader.reads().any()).isEmpty();

            assertThat(library.getMethod("call", String.class, Path.class).invoke(null, method, rate))
                    .hasToString(result);

            assertThat(loader.reads().any())
                    .isEqualTo(Optional.ofNullable(call).map(name -> LIBRARY + " calls " + name));
            assertThat(loader.reads().ofFiles().isPresent()).isEqualTo(readsFile);
        }
    }
}
