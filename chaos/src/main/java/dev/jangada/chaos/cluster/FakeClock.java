package dev.jangada.chaos.cluster;

import dev.jangada.cli.cluster.NodeOptions;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shifts the wall clock of child processes with libfaketime. The offset can be changed while they run. The monotonic
 * clock is unaffected, as when an operator sets the time. Used by one thread.
 */
public final class FakeClock {
    private static final File LIBRARIES = new File("/usr/lib");
    private static final String LIBRARY = "faketime/libfaketimeMT.so.1";

    private final Path library;
    private final Path file;

    private FakeClock(Path library, Path file) {
        this.library = library;
        this.file = file;
        set(Duration.ZERO);
    }

    private static Optional<Path> library() {
        // Debian has a directory for each architecture. A recursive search would fail where only root may read.
        File[] architectures = Objects.requireNonNullElse(LIBRARIES.listFiles(), new File[0]);
        return Stream.concat(Stream.of(LIBRARIES), Stream.of(architectures))
                .map(directory -> directory.toPath().resolve(LIBRARY))
                .filter(Files::isReadable)
                .findFirst();
    }

    /** Returns a clock with offset zero that is stored in {@code file}, or empty if libfaketime is not installed. */
    public static Optional<FakeClock> in(Path file) {
        return library().map(found -> new FakeClock(found, file.toAbsolutePath()));
    }

    /** Returns why fake clocks cannot be used on this machine, or empty if they can. */
    public static Optional<String> unavailableReason() {
        return library().isPresent() ? Optional.empty() : Optional.of("libfaketime is not installed");
    }

    /** Sets the offset. It also affects running processes. */
    public void set(Duration offset) {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        try {
            Files.writeString(next, "%+d\n".formatted(offset.toSeconds()));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    /** Returns the environment variables that make a process use this clock. */
    public Map<String, String> variables() {
        return Map.of(
                "LD_PRELOAD",
                library.toString(),
                "FAKETIME_TIMESTAMP_FILE",
                file.toString(),
                "FAKETIME_CACHE_DURATION", // In seconds. Otherwise every clock read opens the file.
                "1",
                "FAKETIME_DONT_FAKE_MONOTONIC",
                "1",
                "FAKETIME_FORCE_MONOTONIC_FIX", // If enabled, a JVM's timed waits return at once and spin.
                "0");
    }

    /** Returns {@code options} with this clock's environment variables added. */
    public NodeOptions on(NodeOptions options) {
        NodeOptions changed = options;
        for (Map.Entry<String, String> variable : variables().entrySet()) {
            changed = changed.withVariable(variable.getKey(), variable.getValue());
        }
        return changed;
    }
}
