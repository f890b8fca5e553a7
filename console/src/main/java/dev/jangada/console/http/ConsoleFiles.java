package dev.jangada.console.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The static files of the console: its own, and those of libraries from Maven Central. */
final class ConsoleFiles {
    private static final Pattern NAME = Pattern.compile("(/[a-z][a-z0-9-]*)+\\.(html|css|js|svg)");
    private static final int MAX_NAME_LENGTH = 100;

    /** The location of each library's file in its jar. The versions must match those in the root POM. */
    private static final Map<String, String> LIBRARIES = Map.of(
            "/preact.js", "/META-INF/resources/_static/htm/3.1.1/preact/standalone.module.js",
            "/uplot.js", "/META-INF/resources/webjars/uplot/1.6.30/dist/uPlot.esm.js",
            "/uplot.css", "/META-INF/resources/webjars/uplot/1.6.30/dist/uPlot.min.css",
            "/d3-hierarchy.js", "/META-INF/resources/webjars/d3-hierarchy/3.1.3/dist/d3-hierarchy.min.js");

    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

    private ConsoleFiles() {}

    /** Returns the content of a file such as {@code /app.js}, or empty if there is no such file. */
    static Optional<byte[]> read(String path) throws IOException {
        try (InputStream file =
                path.length() < MAX_NAME_LENGTH && NAME.matcher(path).matches()
                        ? ConsoleFiles.class.getResourceAsStream(LIBRARIES.getOrDefault(path, "/console" + path))
                        : null) {
            return file == null ? Optional.empty() : Optional.of(file.readAllBytes());
        }
    }

    /** Returns the media type of a file. */
    static String type(String path) {
        return TYPES.getOrDefault(path.substring(path.lastIndexOf('.') + 1), "text/plain") + "; charset=utf-8";
    }
}
