package dev.jangada.testsupport;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs inside Maven before the first test. It prepares the search path of {@code mvn verify}, and the summary. */
public final class BuildSetup {
    /**
     * The only programs on the search path of {@code mvn verify}, so that no test depends on what else is installed.
     * They are POSIX utilities, the launcher's bash, and a few that every Linux has.
     */
    private static final String PROGRAMS = """
            awk basename cat chmod cmp cp cut date dd df dirname echo env expr false find getconf grep head id kill ln
            locale ls mkdir mkfifo mv nice nohup od paste printf rm rmdir sed sh sleep sort stty tail tee test touch tr
            true uname uniq wc xargs
            bash mktemp readlink seq setsid
            """;

    private BuildSetup() {}

    /**
     * Takes the directory for the results, the value of {@code test.tier}, the directory that becomes the search path,
     * and the class path of this module.
     */
    public static void main(String[] arguments) throws IOException {
        Path results = empty(Path.of(arguments[0]));
        if (File.separatorChar == '/') {
            linkPrograms(empty(Path.of(arguments[2])));
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        printAtExit(new ProcessBuilder(
                java, "-cp", arguments[3], BuildSummary.class.getName(), results.toString(), arguments[1]));
    }

    private static Path empty(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(Files.createDirectories(directory))) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        return directory;
    }

    private static void linkPrograms(Path directory) throws IOException {
        for (String name : PROGRAMS.strip().split("\\s+")) {
            Optional<Path> program = Tool.onSearchPath(name);
            if (program.isPresent()) {
                Files.createSymbolicLink(directory.resolve(name), program.get());
            }
        }
        for (String name : List.of("java", "javac", "jar")) {
            Files.createSymbolicLink(directory.resolve(name), Path.of(System.getProperty("java.home"), "bin", name));
        }
    }

    /**
     * Maven runs no further goal after a failure, so a shutdown hook prints the summary. The hook starts a process,
     * because the class loader of this class is closed by then.
     */
    private static void printAtExit(ProcessBuilder summary) {
        // The plugin destroys the thread group in which it runs this method.
        ThreadGroup group = Thread.currentThread().getThreadGroup().getParent();
        Runtime.getRuntime().addShutdownHook(new Thread(group, () -> {
            try {
                System.out.flush();
                summary.inheritIO().start().waitFor();
            } catch (IOException e) {
                throw new UncheckedIOException("cannot print the summary of the tests", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
    }
}
