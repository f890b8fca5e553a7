package dev.jangada.storage.local;

import dev.jangada.common.Platform;
import dev.jangada.storage.Ancestor;
import dev.jangada.storage.CacheFiles;
import dev.jangada.storage.FileVersion;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles;
import dev.jangada.storage.fs.FileStamp;
import dev.jangada.storage.fs.LocalPaths;
import dev.jangada.storage.fs.Mounts;
import dev.jangada.storage.fs.PathResolver;
import dev.jangada.storage.support.GlobPattern;
import dev.jangada.storage.support.ManifestJson;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Storage on a local file system, or on one that all workers mount at the same path. With another resolver, it works on
 * any {@code java.nio} file system that has atomic renames.
 */
public final class LocalStorage implements Storage {

    public static final LocalStorage INSTANCE = new LocalStorage(LocalPaths.RESOLVER);

    private final PathResolver paths;

    public LocalStorage(PathResolver paths) {
        this.paths = paths;
    }

    @Override
    public List<InputFile> list(String pattern, String displayAs) throws StorageException {
        return new LocalListing(paths, pattern, displayAs).run();
    }

    @Override
    public ReadableFile open(String path) throws StorageException {
        return LocalReadableFile.open(paths.absolute(path, path));
    }

    @Override
    public OutputArea output(String outputPath, JobIdentity job) throws StorageException {
        return new LocalOutputArea(
                OutputLayout.of(paths.absolute(outputPath, outputPath), outputPath, job), PublishStep::passed);
    }

    @Override
    public void checkDisjoint(List<String> inputs, List<InputFile> files, String output) throws StorageException {
        try {
            Path target = LocalPaths.canonical(paths.absolute(output, output));
            for (String input : inputs) {
                if (overlaps(input, target)) {
                    throw StorageException.permanent("The output " + output + " and the input " + input
                            + " overlap: the job would read what it writes; choose an output outside the inputs.");
                }
            }
            String uri = target.toUri().toString();
            String within = uri.endsWith("/") ? uri : uri + "/";
            for (InputFile file : files) {
                if (file.identity().startsWith(within)) {
                    throw StorageException.permanent("The input file " + file.displayName() + " is inside the output "
                            + output + ", through a symbolic link: choose an output outside the inputs.");
                }
            }
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot compare the output " + output + " with the inputs", e, "check the paths");
        }
    }

    @Override
    public TableFiles table(String directory) throws StorageException {
        try {
            Path path = LocalPaths.withoutUpwardSteps(refreshed(directory));
            // The files of its jobs are next to the real directory.
            boolean isLink = path.getFileSystem() == FileSystems.getDefault() && Files.isSymbolicLink(path);
            return new LocalTable(isLink ? path.toRealPath() : path);
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot use " + directory, e, "check the path");
        }
    }

    /** Returns the path of a directory in which another host may just have published an output. */
    private Path refreshed(String directory) throws StorageException {
        Path path = paths.absolute(directory, directory);
        Mounts.refresh(path.resolve(OutputArea.MANIFEST));
        return path;
    }

    private boolean overlaps(String input, Path target) throws IOException {
        if (!LocalListing.isGlob(paths, input, input)) {
            Path source = LocalPaths.canonical(paths.absolute(input, input));
            return target.startsWith(source) || source.startsWith(target);
        }
        GlobPattern glob = LocalListing.glob(paths, input, input);
        Path base = LocalPaths.canonical(paths.absolute(glob.base().isEmpty() ? "." : glob.base(), input));
        if (base.startsWith(target)) {
            return true;
        }
        return target.startsWith(base) && glob.touches(base.relativize(target));
    }

    @Override
    public MetadataStore metadata(String place) {
        return new LocalMetadata(paths);
    }

    @Override
    public Optional<String> stamp(String path, long version) throws StorageException {
        Path file = paths.absolute(path, path);
        Mounts.refresh(file);
        try {
            FileStamp.settle(file);
            String stamp = FileStamp.of(file);
            BasicFileAttributes attributes = FileVersion.attributes(file);
            // HDFS has no change time, but gives each new file another key.
            Object key = file.getFileSystem() == FileSystems.getDefault() ? "" : attributes.fileKey();
            return FileVersion.isSame(FileVersion.of(file, attributes), version)
                    ? Optional.of(stamp + " " + key)
                    : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot read the times of " + path, e, "check that its file system is mounted");
        }
    }

    @Override
    public CacheFiles cache(String directory, boolean creates) throws StorageException {
        return LocalCacheFiles.open(paths.absolute(directory, directory), creates);
    }

    @Override
    public Optional<Manifest> manifest(String directory) throws StorageException {
        try {
            Path path = refreshed(directory);
            return OverwriteCheck.publisher(path).isEmpty()
                    ? Optional.empty()
                    : Optional.of(ManifestJson.read(path.resolve(OutputArea.MANIFEST)));
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return Optional.empty(); // The listing refuses a damaged manifest that belongs to the input.
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot read the manifest of " + directory, e, "check the path");
        }
    }

    @Override
    public List<Ancestor> ancestors(String path) throws StorageException {
        List<Ancestor> ancestors = new ArrayList<>();
        try {
            for (Path at = LocalPaths.canonical(refreshed(path)); at != null; at = at.getParent()) {
                ancestors.add(new Ancestor(Platform.withSlashes(at.toString()), OverwriteCheck.publisher(at)));
            }
        } catch (IOException e) {
            throw LocalPaths.failure("Cannot access the directories above " + path, e, "check the path");
        }
        return ancestors;
    }
}
