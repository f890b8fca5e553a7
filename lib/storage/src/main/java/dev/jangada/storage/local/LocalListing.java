package dev.jangada.storage.local;

import dev.jangada.common.InputMarkers;
import dev.jangada.common.Platform;
import dev.jangada.storage.FileVersion;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.Mounts;
import dev.jangada.storage.fs.PathResolver;
import dev.jangada.storage.support.GlobPattern;
import dev.jangada.storage.support.ManifestDirectory;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.table.TablePaths;
import dev.jangada.storage.table.Tables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists the files of one input on a file system. Used once, by one thread. */
final class LocalListing {

    private final PathResolver paths;
    private final String pattern;
    private final String displayAs;
    private final InputMarkers markers;

    private final TreeMap<String, InputFile> found = new TreeMap<>(PartNames.BY_BYTES);

    private final Set<Path> probed = new HashSet<>();

    /** Whether the input matched anything, even an empty directory. */
    private boolean matched;
    /** Whether a hidden name was skipped. */
    private boolean leftOut;
    /** Whether a {@code _SUCCESS} file was skipped. A job output without records contains only hidden files. */
    private boolean isResult;

    private Path base = Path.of("");
    private String displayBase = "";

    LocalListing(PathResolver paths, String pattern, String displayAs) {
        this.paths = paths;
        this.pattern = pattern;
        this.displayAs = Platform.withSlashes(displayAs);
        this.markers = new InputMarkers(displayAs);
    }

    List<InputFile> run() throws StorageException {
        try {
            if (isGlob(paths, pattern, displayAs)) {
                expandGlob();
            } else {
                takeLiteral();
            }
            checkMarkers();
        } catch (IOException e) {
            throw unreadable(e);
        }
        if (found.isEmpty() && (!matched || (leftOut && !isResult))) {
            throw StorageException.permanent("No file matches the input " + displayAs
                    + "; names that start with a dot or an underscore are skipped unless you name them explicitly.");
        }
        Set<String> identities = new HashSet<>();
        List<InputFile> files = found.values().stream()
                .filter(file -> identities.add(file.identity()))
                .toList();
        return InputFile.skipping(files, markers.skipped(found.keySet()));
    }

    /** Returns whether an input has wildcards, and is not the name of a file. On Windows, no name has * or ?. */
    static boolean isGlob(PathResolver paths, String pattern, String displayAs) throws IOException {
        return GlobPattern.isGlob(paths.withoutScheme(pattern))
                && ((Platform.isWindows() && pattern.matches(".*[*?].*"))
                        || !LocalPaths.present(paths.absolute(pattern, displayAs)));
    }

    private void takeLiteral() throws IOException {
        base = paths.absolute(pattern, displayAs);
        displayBase = displayAs;
        Mounts.refresh(base);
        if (!LocalPaths.present(base)) {
            throw StorageException.permanent("The input " + displayAs + " does not exist; "
                    + AbandonedStaging.movedAside(base)
                            .map(old -> "a job that was to replace it has left it in " + old
                                    + ": wait for that job to finish, or move it back if the job has ended"
                                    + AbandonedStaging.unmasking(old) + ".")
                            .orElse("check its name, and that every worker sees it under this path."));
        }
        take(base);
    }

    /** Passes the existing probes of files in a real directory to the markers. */
    private void probe(Path directory, Collection<String> files) throws IOException {
        Path root = directory.getRoot();
        String relative = directory.equals(root) ? "" : Platform.withSlashes(root.relativize(directory) + "/");
        for (String probe : InputMarkers.probes(relative, files)) {
            try {
                Path path = root.resolve(probe);
                if (probed.add(path)) {
                    markingEntry(path).ifPresent(entry -> markers.seeProbe(Platform.withSlashes(path + "/"), entry));
                }
            } catch (InvalidPathException e) {
                break; // A link leads to a name that the platform's encoding cannot express.
            }
        }
    }

    /** Refuses the input if a name that the listing has met, or one above its files, is a marker. */
    private void checkMarkers() throws IOException {
        Path parent = base.getParent();
        Path top = LocalPaths.canonical(parent == null || LocalPaths.leadsToDirectory(base) ? base : parent);
        probe(top, found.keySet());
        String inside = top.toUri().toString();
        for (InputFile file : found.values()) {
            if (!file.identity().startsWith(inside)) { // A link leads out of the input.
                Path real = paths.absolute(file.path(), displayAs).toRealPath();
                probe(Objects.requireNonNull(real.getParent()), List.of(file.identity()));
            }
        }
        Optional<String> refusal = markers.refusal(
                found.values().stream().map(InputFile::displayName).toList());
        if (refusal.isPresent()) {
            throw StorageException.permanent(refusal.get());
        }
    }

    /**
     * Returns the entry that makes a marker of a directory, or an empty string if its entries do not matter. The result
     * is empty if there is no such entry or directory.
     */
    private static Optional<String> markingEntry(Path directory) throws IOException {
        StorageRetries.reportProgress();
        String name = directory.getFileName().toString();
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        } else if (!InputMarkers.needsEntries(name)) {
            return Optional.of("");
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(entry -> InputMarkers.isMarker(name, entry))
                    .findFirst();
        } catch (AccessDeniedException | NoSuchFileException e) {
            return Optional.empty();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Passes an entry of a directory to the markers. {@code isReached} tests the names of files in that directory. */
    private void see(Path entry, boolean isDirectory, Predicate<String> isReached) throws IOException {
        String shown = display(entry);
        int from = shown.lastIndexOf('/') + 1;
        if (!isDirectory) {
            markers.see(shown, from, path -> isReached.test(path.substring(from)));
        } else if (InputMarkers.needsEntries(shown.substring(from))) {
            markingEntry(entry).ifPresent(name -> markers.see(shown + "/" + name, from, path -> false));
        } else {
            markers.see(shown + "/", from, path -> true);
        }
    }

    private StorageException unreadable(IOException e) {
        return LocalPaths.failure(
                "Cannot read the input " + displayAs, e, "check that the worker's user may read it and try again");
    }

    private void expandGlob() throws IOException {
        GlobPattern glob = glob(paths, pattern, displayAs);
        base = paths.absolute(glob.base().isEmpty() ? "." : glob.base(), displayAs);
        Mounts.refresh(base);
        String rest = paths.withoutScheme(pattern).substring(glob.base().length());
        displayBase = displayAs.endsWith(rest)
                ? displayAs.substring(0, displayAs.length() - rest.length())
                : GlobPattern.base(displayAs);
        if (LocalPaths.leadsToDirectory(base)) {
            expand(base, glob.segments(), 0);
        }
    }

    /** Parses a glob. Existing directories are treated as literal even if their names contain wildcards. */
    static GlobPattern glob(PathResolver paths, String pattern, String displayAs) throws StorageException {
        return GlobPattern.parse(paths.withoutScheme(pattern), displayAs, directory -> {
            try {
                return LocalPaths.leadsToDirectory(paths.absolute(directory, displayAs));
            } catch (IOException e) {
                return false; // Treat it as a pattern. If that fails too, the error names the input.
            }
        });
    }

    /** Adds the files at or below a path that match the segments from {@code index} on. */
    private void expand(Path path, List<GlobPattern.Segment> segments, int index) throws IOException {
        if (index == segments.size()) {
            take(path);
            return;
        }
        GlobPattern.Segment segment = segments.get(index);
        if (segment.deep()) {
            if (index + 1 == segments.size()) {
                takeDirectory(path);
            } else {
                for (Path directory : directoriesFrom(path)) {
                    expand(directory, segments, index + 1);
                }
            }
            return;
        }
        boolean last = index + 1 == segments.size();
        for (Path child : LocalPaths.children(path)) {
            segment.checkDiffersFrom(child.getFileName(), displayAs);
            String name = child.getFileName().toString();
            see(
                    child,
                    InputMarkers.mayBeDirectory(name) && Files.isDirectory(child),
                    each -> last && segment.matches(each));
            if (segment.matches(child.getFileName()) && (last || LocalPaths.leadsToDirectory(child))) {
                expand(child, segments, index + 1);
            } else if (last && child.endsWith(OutputArea.MANIFEST)) {
                checkWhole(child, part -> segment.matches(path.relativize(part).getName(0)));
            }
        }
    }

    private void take(Path path) throws IOException {
        BasicFileAttributes attributes;
        try {
            attributes = Files.readAttributes(path, BasicFileAttributes.class);
        } catch (NoSuchFileException e) {
            throw brokenLink(path, e);
        }
        matched = true;
        if (attributes.isDirectory()) {
            takeDirectory(path);
        } else if (attributes.isRegularFile()) {
            see(path, false, name -> true);
            add(path, attributes);
        } else {
            throw StorageException.permanent("The input " + display(path)
                    + " is neither a file nor a directory; copy its content into a file and use that file.");
        }
    }

    private void takeDirectory(Path directory) throws IOException {
        walk(directory, new FileCollector(directory));
    }

    private List<Path> directoriesFrom(Path start) throws IOException {
        List<Path> directories = new ArrayList<>();
        walk(start, new Tree(start) {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                    throws IOException {
                FileVisitResult result = super.preVisitDirectory(directory, attributes);
                if (result == FileVisitResult.CONTINUE) {
                    directories.add(directory);
                }
                return result;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                return e instanceof NoSuchFileException ? FileVisitResult.CONTINUE : super.visitFileFailed(file, e);
            }
        });
        return directories;
    }

    private static void walk(Path start, Tree tree) throws IOException {
        Files.walkFileTree(start, EnumSet.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, tree);
    }

    private void add(Path file, BasicFileAttributes attributes) throws IOException {
        if (InputMarkers.isFolderMarker(file.getFileName().toString()) && !file.equals(base)) {
            return;
        }
        try {
            file.getFileSystem().provider().checkAccess(file, AccessMode.READ);
        } catch (AccessDeniedException e) {
            throw StorageException.permanent(
                    "Cannot read the input file " + display(file)
                            + ": permission denied; let the worker's user read it, or leave it out.",
                    e);
        }
        if (attributes.size() == 0) {
            checkEmpty(file);
        }
        StorageRetries.reportProgress();
        String path = LocalPaths.text(file);
        String identity = LocalPaths.identity(file);
        long version = FileVersion.of(file, attributes);
        found.put(path, new InputFile(path, display(file), attributes.size(), version, identity));
    }

    /**
     * Checks a job output against its manifest. A partly copied or deleted output would otherwise be read as a smaller
     * input.
     */
    private void checkWhole(Path manifest, Predicate<Path> isIncluded) throws IOException {
        List<PartSummary> parts;
        try {
            parts = ManifestJson.read(manifest).parts();
        } catch (AccessDeniedException e) {
            return;
        } catch (StorageException e) {
            if (e.isOfOtherVersion() || ManifestDirectory.exists(manifest)) {
                throw e;
            }
            return; // The file is not a Jangada manifest.
        }
        for (PartSummary part : parts) {
            Path file = manifest.resolveSibling(part.name());
            if (!isIncluded.test(file)) {
                continue;
            }
            long length = LocalPaths.present(file) ? Files.size(file) : -1;
            if (length == part.bytes() || hasNearerManifest(manifest, part)) {
                continue;
            }
            String partition = PartNames.output(part.name());
            String remedy = TablePaths.isPartition(partition)
                    ? ": " + Tables.remedyForLoss(display(manifest.resolveSibling(partition)))
                    : ": restore it, or delete " + display(manifest) + " to read the remaining parts.";
            throw StorageException.permanent(
                    length < 0
                            ? "The input " + displayAs + " lacks " + display(file) + ", which a job wrote there"
                                    + remedy
                            : "The input " + display(file) + " has " + length + " bytes, and a job wrote "
                                    + part.bytes() + " there" + remedy);
        }
    }

    /** A partition with a manifest of its own takes the place of what a manifest above it lists there. */
    private static boolean hasNearerManifest(Path manifest, PartSummary part) throws IOException {
        for (String directory : TablePaths.above(part.name())) {
            if (TablePaths.isPartition(directory)
                    && OverwriteCheck.publisher(manifest.resolveSibling(directory))
                            .isPresent()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Rejects virtual files, such as those in /proc. They report length 0, and their content differs between reads and
     * machines.
     */
    private void checkEmpty(Path file) throws IOException {
        try (ReadableFile opened = LocalReadableFile.open(file)) {
            if (opened.read(0, new byte[1], 0, 1) > 0) {
                throw StorageException.permanent("The input " + display(file)
                        + " is not empty, but reports a length of 0; copy it into a file with cat and use that file.");
            }
        }
    }

    private String display(Path file) {
        String rest = Platform.withSlashes(base.relativize(file).toString());
        if (rest.isEmpty() || displayBase.isEmpty() || displayBase.endsWith("/")) {
            return displayBase + rest;
        }
        return displayBase + "/" + rest;
    }

    private StorageException brokenLink(Path path, IOException e) {
        return StorageException.permanent(
                "The input " + display(path)
                        + " is a broken symbolic link; remove it, or restore its target where the job may read it.",
                e);
    }

    /** Walks a directory tree and follows symbolic links. Skips hidden names and link cycles. */
    private abstract class Tree extends SimpleFileVisitor<Path> {

        private final Path start;

        Tree(Path start) {
            this.start = start;
        }

        boolean skipped(Path path) {
            if (path.equals(start) || !GlobPattern.hidden(path.getFileName())) {
                return false;
            }
            leftOut = true;
            isResult |= path.endsWith(OutputArea.SUCCESS);
            return true;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
            return skipped(directory) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof FileSystemLoopException || skipped(file)) {
                return FileVisitResult.CONTINUE;
            }
            if (e instanceof NoSuchFileException) {
                throw brokenLink(file, e);
            }
            throw LocalPaths.failure(
                    "Cannot read " + display(file), e, "let the worker's user read it, or leave it out");
        }
    }

    /** Adds every regular file of a tree. */
    private final class FileCollector extends Tree {

        FileCollector(Path start) {
            super(start);
        }

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
            if (directory.endsWith(OutputArea.MANIFEST)) {
                checkWhole(directory, part -> true);
            } else if (!directory.equals(base)) {
                see(directory, true, name -> true);
            }
            return super.preVisitDirectory(directory, attributes);
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            see(file, false, name -> !GlobPattern.hidden(name));
            if (attributes.isSymbolicLink()) {
                if (!skipped(file)) {
                    throw brokenLink(file, new NoSuchFileException(file.toString()));
                }
            } else if (attributes.isRegularFile() && !skipped(file)) {
                add(file, attributes);
            } else if (file.endsWith(OutputArea.MANIFEST)) {
                checkWhole(file, part -> true);
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
