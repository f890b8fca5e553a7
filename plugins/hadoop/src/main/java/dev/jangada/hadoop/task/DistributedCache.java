package dev.jangada.hadoop.task;

import dev.jangada.hadoop.job.CacheEntry;
import dev.jangada.hadoop.protocol.ShippedNames;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FileUtil;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.util.RunJar;

/**
 * Provides a job's jar and cache files on a worker. Each is copied and unpacked once, by the first task JVM that needs
 * it. Owned by the main thread.
 */
final class DistributedCache {
    private static final int COPY_BYTES = 1 << 20;
    private static final long LOCK_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Path shipped;
    private final Path directory;
    private final Optional<Path> jar;
    private final Map<String, Path> links = new LinkedHashMap<>();
    private final List<Path> classPath = new ArrayList<>();

    /** Fills a new directory. */
    private interface Content {
        void writeTo(Path directory) throws IOException;
    }

    DistributedCache(Path shipped, Path directory, Optional<Path> jar) {
        this.shipped = shipped;
        this.directory = directory;
        this.jar = jar;
    }

    /** Makes all files available, and adds their local paths to the configuration. Their URIs stay as they are. */
    void localize(JobConf job, Runnable progress) throws IOException {
        try (FileChannel lock = FileChannel.open(
                Files.createDirectories(directory).resolve("lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            while (lock.tryLock() == null) {
                progress.run(); // The attempt that holds the lock has its own timeout.
                LockSupport.parkNanos(LOCK_POLL_NANOS);
            }
            if (jar.isPresent()) {
                addJar(job, jar.get());
            }
            List<CacheEntry> entries = CacheEntry.of(job);
            add(job, entries, false, progress);
            add(job, entries, true, progress);
        }
        classPath.add(Path.of("."));
        links.values().stream()
                .filter(path -> path.toString().endsWith(".jar") && Files.isRegularFile(path))
                .forEach(classPath::add);
    }

    /** As on YARN, the jar may contain further jars in {@code lib} and classes in {@code classes}. */
    private void addJar(JobConf job, Path file) throws IOException {
        Path unpacked = once("job.jar", target -> {
            RunJar.unJar(file.toFile(), target.toFile(), job.getJarUnpackPattern());
            Files.copy(file, target.resolve("job.jar"));
        });
        job.setJar(unpacked.resolve("job.jar").toString());
        links.put("job.jar", unpacked);
        classPath.addAll(List.of(unpacked.resolve("job.jar"), unpacked.resolve("classes")));
        classPath.addAll(children(unpacked.resolve("lib")));
    }

    private void add(JobConf job, List<CacheEntry> entries, boolean archives, Runnable progress) throws IOException {
        List<String> paths = new ArrayList<>();
        List<String> onClassPath =
                job
                        .getStringCollection(archives ? MRJobConfig.CLASSPATH_ARCHIVES : MRJobConfig.CLASSPATH_FILES)
                        .stream()
                        .map(path -> new org.apache.hadoop.fs.Path(path).toUri().getPath())
                        .toList();
        for (CacheEntry entry :
                entries.stream().filter(each -> each.isArchive() == archives).toList()) {
            Path file = fetch(job, entry, progress);
            Path local = archives ? unpack(entry, file) : file;
            if (file.startsWith(shipped)) {
                TaskFileSystem.addCopy(Path.of(entry.source(job).toUri().getPath()), file);
            }
            for (Path each : entry.isWildcard() ? children(local) : List.of(local)) {
                links.putIfAbsent(entry.isWildcard() ? String.valueOf(each.getFileName()) : entry.linkName(), each);
            }
            // As on YARN, a local path has the position of its URI, and a wildcard stays a wildcard.
            paths.add(local + (entry.isWildcard() ? "/*" : ""));
            if (onClassPath.contains(entry.uri().getPath())) {
                classPath.add(local);
            }
        }
        if (!paths.isEmpty()) {
            job.set(archives ? MRJobConfig.CACHE_LOCALARCHIVES : MRJobConfig.CACHE_LOCALFILES, String.join(",", paths));
        }
    }

    private Path fetch(JobConf job, CacheEntry entry, Runnable progress) throws IOException {
        List<Path> sent = children(shipped.resolve(ShippedNames.cached(entry.position())));
        if (!sent.isEmpty()) {
            return sent.get(0);
        }
        org.apache.hadoop.fs.Path source = entry.source(job);
        return once("file-" + entry.position(), target -> {
                    FileSystem files = source.getFileSystem(job);
                    copy(files, files.getFileStatus(source), target.resolve(source.getName()), progress);
                    long modified = files.getFileStatus(source).getModificationTime();
                    if (!entry.isWildcard()
                            && entry.modifiedMillis() > 0
                            && modified != entry.modifiedMillis()
                            && files.getFileStatus(source).isFile()) {
                        throw new IOException("the cache file " + source + " has changed since the job was submitted");
                    }
                })
                .resolve(source.getName());
    }

    private static void copy(FileSystem files, FileStatus source, Path target, Runnable progress) throws IOException {
        if (source.isDirectory()) {
            Files.createDirectory(target);
            for (FileStatus child : files.listStatus(source.getPath())) {
                copy(files, child, target.resolve(child.getPath().getName()), progress);
            }
            return;
        }
        try (InputStream in = files.open(source.getPath());
                OutputStream out = Files.newOutputStream(target)) {
            for (byte[] piece = in.readNBytes(COPY_BYTES); piece.length > 0; piece = in.readNBytes(COPY_BYTES)) {
                out.write(piece);
                progress.run();
            }
        }
        FileUtil.setExecutable(target.toFile(), true);
    }

    private Path unpack(CacheEntry entry, Path archive) throws IOException {
        String name = String.valueOf(archive.getFileName());
        String lower = name.toLowerCase(Locale.ROOT);
        if (!lower.matches(".*\\.(jar|zip|tar|tar\\.gz|tgz)")) {
            return archive;
        }
        return once("archive-" + entry.position(), target -> {
                    File into = target.resolve(name).toFile();
                    if (lower.endsWith(".jar")) {
                        RunJar.unJar(archive.toFile(), into, RunJar.MATCH_ANY);
                    } else if (lower.endsWith(".zip")) {
                        FileUtil.unZip(archive.toFile(), into);
                    } else {
                        FileUtil.unTar(archive.toFile(), into);
                    }
                    try (Stream<Path> tree = Files.walk(target)) {
                        tree.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                                .forEach(file -> FileUtil.setExecutable(file.toFile(), true));
                    }
                })
                .resolve(name);
    }

    /** Returns a directory that appears only when it is complete. The caller holds the lock. */
    private Path once(String name, Content content) throws IOException {
        Path complete = directory.resolve(name);
        if (!Files.exists(complete)) {
            Path draft = directory.resolve("draft");
            FileUtil.fullyDelete(draft.toFile());
            content.writeTo(Files.createDirectory(draft));
            Files.move(draft, complete);
        }
        return complete;
    }

    private static List<Path> children(Path parent) throws IOException {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(parent)) {
            return files.filter(file -> !String.valueOf(file.getFileName()).matches("\\..*\\.crc"))
                    .sorted()
                    .toList();
        }
    }

    /** Creates the links in an empty working directory. */
    void link(Path workingDirectory) throws IOException {
        for (Map.Entry<String, Path> link : links.entrySet()) {
            Path path = workingDirectory.resolve(link.getKey()).normalize();
            if (!path.startsWith(workingDirectory) || Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException("a cache file cannot have the name " + link.getKey() + ": give another after #");
            }
            Files.createDirectories(Objects.requireNonNull(path.getParent()));
            Files.createSymbolicLink(path, link.getValue());
        }
    }

    /** Returns the class path of the job, without Hadoop. */
    List<Path> classPath() {
        return classPath.stream().distinct().toList();
    }
}
