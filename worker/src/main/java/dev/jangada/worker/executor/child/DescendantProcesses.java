package dev.jangada.worker.executor.child;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;

/**
 * Finds and kills the processes that user code in one child has started, including their descendants. They inherit a
 * marker environment variable, which identifies them even after they are reparented. Works only on Linux.
 */
public final class DescendantProcesses {

    /** The name of the marker variable. */
    static final String VARIABLE = "JANGADA_EXECUTOR";

    private static final Path PROCESSES = Path.of("/proc");
    /** The number of extra passes, which catch processes that are started during the killing. */
    private static final int ROUNDS = 5;

    private final String mark;

    private DescendantProcesses(String mark) {
        this.mark = mark;
    }

    /** Returns an instance with a new marker, for a child that is about to start. */
    public static DescendantProcesses ofNewChild() {
        return new DescendantProcesses(UUID.randomUUID().toString());
    }

    /** Returns an instance with the marker of this process, which must be a child. */
    static DescendantProcesses ofThisProcess() {
        return new DescendantProcesses(System.getenv().getOrDefault(VARIABLE, "of no child"));
    }

    /** Adds the marker to the environment of a child that is about to start. */
    public void mark(Map<String, String> environment) {
        environment.put(VARIABLE, mark);
    }

    /** Kills all processes that have the marker, except this one. */
    public void end() {
        int round = 0;
        while (killRunning() && round < ROUNDS) {
            round++;
        }
    }

    private boolean killRunning() {
        boolean found = false;
        byte[] entry = (VARIABLE + "=" + mark).getBytes(StandardCharsets.US_ASCII);
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROCESSES, "[0-9]*")) {
            for (Path process : processes) {
                if (hasMark(process, entry)) {
                    found |= end(Long.parseLong(process.getFileName().toString()));
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            return false; // This system has no /proc.
        }
        return found;
    }

    private static boolean hasMark(Path process, byte[] entry) {
        byte[] environment;
        try {
            environment = Files.readAllBytes(process.resolve("environ"));
        } catch (IOException e) {
            return false; // The process has exited, or belongs to another user.
        }
        return new String(environment, StandardCharsets.ISO_8859_1)
                .contains(new String(entry, StandardCharsets.ISO_8859_1));
    }

    private static boolean end(long pid) {
        return ProcessHandle.of(pid)
                .filter(process -> !process.equals(ProcessHandle.current()))
                .map(ProcessHandle::destroyForcibly)
                .orElse(false);
    }
}
