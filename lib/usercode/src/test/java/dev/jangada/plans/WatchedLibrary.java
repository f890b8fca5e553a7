package dev.jangada.plans;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Random;
import java.util.stream.DoubleStream;

/** A library for {@code LibraryReadsTest}. It is outside the packages that a job shares with the framework. */
public final class WatchedLibrary {
    private WatchedLibrary() {}

    /** Makes the call with a name, and returns its result. */
    public static Object call(String name, Path file) throws IOException {
        return switch (name) {
            case "text" -> Files.readString(file, StandardCharsets.UTF_8);
            case "stream" -> length(file);
            case "address" -> firstByte(file.toUri().toURL());
            case "date" -> LocalDate.now(ZoneOffset.UTC).getYear() > 2000;
            case "reference" -> DoubleStream.generate(Math::random).limit(1).sum() < 1;
            case "resource" -> resource();
            default -> new Random(1).nextInt(1);
        };
    }

    private static long length(Path file) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "r")) {
            return open.length();
        }
    }

    private static int firstByte(URL address) throws IOException {
        try (InputStream in = address.openStream()) {
            return in.read();
        }
    }

    private static int resource() throws IOException {
        URLConnection own = Objects.requireNonNull(WatchedLibrary.class.getResource("WatchedLibrary.class"))
                .openConnection();
        own.setUseCaches(false);
        try (InputStream in = own.getInputStream()) {
            return in.read();
        }
    }
}
