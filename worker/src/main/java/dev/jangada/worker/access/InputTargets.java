package dev.jangada.worker.access;

import dev.jangada.storage.InputFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.support.GlobPattern;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the files and directories to which a local input leads, through its wildcards and the links below it. */
public final class InputTargets {
    private InputTargets() {}

    /** Receives each match of an input, and each link. */
    public interface Visitor {
        /** Returns the real path that {@code path} leads to, if there is one. It throws to stop the search. */
        Optional<Path> visit(Path path) throws IOException;
    }

    /** Visits the targets of an input. Nothing below a target is searched before the visitor has accepted it. */
    public static void visit(String input, Visitor visitor) throws IOException {
        Deque<Path> open = new ArrayDeque<>(matches(input));
        Set<Path> seen = new HashSet<>();
        while (!open.isEmpty()) {
            Optional<Path> real = visitor.visit(open.pop()).filter(seen::add);
            if (real.isPresent()) {
                findLinks(real.get(), open);
            }
        }
    }

    private static List<Path> matches(String input) throws StorageException {
        Path literal = Storages.localPath(input);
        if (Files.exists(literal) || !GlobPattern.isGlob(input)) {
            return List.of(literal);
        }
        List<InputFile> files = List.of();
        try {
            files = Storages.byPath().list(input, input);
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
        }
        // If no file was listed, the executor must see the directory to tell an empty input from an invalid one.
        return files.isEmpty()
                ? List.of(Storages.localPath(GlobPattern.base(input)))
                : files.stream().map(file -> Path.of(file.path())).toList();
    }

    private static void findLinks(Path root, Deque<Path> links) throws IOException {
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return directory.equals(root) || !GlobPattern.hidden(directory.getFileName())
                        ? FileVisitResult.CONTINUE
                        : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isSymbolicLink() && !GlobPattern.hidden(file.getFileName())) {
                    links.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE; // The executor reports it when it reads the input.
            }
        });
    }
}
