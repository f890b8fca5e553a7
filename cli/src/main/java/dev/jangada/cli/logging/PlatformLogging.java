package dev.jangada.cli.logging;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.logging.LogManager;

/**
 * Silences libraries that use {@code java.util.logging}, mainly gRPC. It is registered through a system property, so it
 * costs nothing unless such a library logs.
 */
public final class PlatformLogging {
    private static final String PROPERTY = "java.util.logging.config.class";

    /** Applies the configuration. {@code LogManager} calls this constructor when it initializes. */
    public PlatformLogging() {
        String settings = "handlers=java.util.logging.ConsoleHandler\n.level="
                + (LogProfile.chosen() == LogProfile.QUIET ? "OFF" : "SEVERE") + "\n";
        try {
            LogManager.getLogManager()
                    .readConfiguration(new ByteArrayInputStream(settings.getBytes(StandardCharsets.ISO_8859_1)));
        } catch (IOException e) {
            throw new UncheckedIOException("reading from memory failed", e);
        }
    }

    static void install() {
        if (System.getProperty(PROPERTY) == null && System.getProperty("java.util.logging.config.file") == null) {
            System.setProperty(PROPERTY, PlatformLogging.class.getName());
        }
    }
}
