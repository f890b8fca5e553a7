package dev.jangada.chaos.hook;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Controls the hooks of one process through files. The main file has one {@link Hook} per line and may change while the
 * process runs. These files are stored beside it:
 *
 * <pre>
 * FILE.armed     the hooks that the process has installed
 * FILE.reached   one line for each time a hook was reached
 * FILE.released  the pause hooks that were released
 * FILE.problem   why the process cannot install the hooks
 * FILE.agent     the id of the process that follows the file
 * </pre>
 *
 * <p>Not thread-safe.
 */
public final class HookFile {
    /** The system property that gives the agent the file's path. */
    public static final String PROPERTY = "jangada.chaos.hooks";

    private final Path file;

    /** Opens a hook file and creates it if necessary. Its directory must exist. */
    public HookFile(Path file) {
        this.file = file.toAbsolutePath();
        if (!Files.exists(this.file)) {
            write(this.file, List.of());
        }
    }

    /** Returns the file's absolute path. */
    public Path path() {
        return file;
    }

    /** Returns the hooks in the file. */
    public List<Hook> hooks() {
        return lines(file).stream().map(Hook::parse).toList();
    }

    /** Adds a hook and clears its earlier reached and released records. */
    public void add(Hook hook) {
        for (Path memory : List.of(reached(file), released(file))) {
            write(memory, without(lines(memory), hook));
        }
        List<String> lines = without(lines(file), hook);
        lines.add(hook.toString());
        write(file, lines);
    }

    /** Removes a hook and releases the threads that are paused at it. */
    public void remove(Hook hook) {
        write(file, without(lines(file), hook));
        release(hook);
    }

    /** Removes all hooks. */
    public void clear() {
        hooks().forEach(this::remove);
    }

    /** Releases the threads that are paused at a hook. Later calls do not pause there either. */
    public void release(Hook hook) {
        List<String> lines = without(lines(released(file)), hook);
        lines.add(hook.toString());
        write(released(file), lines);
    }

    /**
     * Returns whether the process has installed the current hooks.
     *
     * @throws IllegalArgumentException if it cannot install one
     */
    public boolean isArmed() {
        List<String> problems = lines(problem(file));
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", problems));
        }
        return lines(armed(file)).equals(lines(file));
    }

    /** Returns whether the process runs a {@link HookAgent} for this file. */
    public boolean isFollowedBy(long pid) {
        return lines(agent(file)).equals(List.of(String.valueOf(pid)));
    }

    /** Returns how often a hook was reached since it was added. */
    public int timesReached(Hook hook) {
        return (int) lines(reached(file)).stream()
                .filter(line -> line.equals(hook.toString()))
                .count();
    }

    private static List<String> without(List<String> lines, Hook hook) {
        List<String> others = new ArrayList<>(lines);
        others.removeIf(line -> line.equals(hook.toString()));
        return others;
    }

    static Path armed(Path file) {
        return beside(file, ".armed");
    }

    static Path reached(Path file) {
        return beside(file, ".reached");
    }

    static Path released(Path file) {
        return beside(file, ".released");
    }

    static Path problem(Path file) {
        return beside(file, ".problem");
    }

    static Path agent(Path file) {
        return beside(file, ".agent");
    }

    private static Path beside(Path file, String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    /** Returns the lines of a file, except empty lines and comments. A missing file has no lines. */
    static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file).stream()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("//"))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /** Replaces a file atomically. */
    static void write(Path file, List<String> lines) {
        Path next = beside(file, ".next");
        try {
            Files.write(next, lines);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
