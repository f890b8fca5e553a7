package dev.jangada.hadoop.driver;

import dev.jangada.hadoop.job.Settings;
import dev.jangada.hadoop.protocol.Field;
import dev.jangada.hadoop.protocol.Message;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.UnsupportedFileSystemException;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.MRJobConfig;
import org.apache.hadoop.mapreduce.lib.input.FileInputFormat;
import org.apache.hadoop.mapreduce.lib.input.MultipleInputs;
import org.apache.hadoop.security.AccessControlException;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a job whose splits are the raw files of a table, of an unfinished copy or of an incomplete output. Only the
 * driver has the job's file systems, and only the gateway has Jangada's rules, so this class lists the directories and
 * the gateway judges them. Used once, by one thread.
 */
final class InputCheck {
    /** The classes that read the metadata of a table. */
    private static final Pattern TABLE_READERS = Pattern.compile("(io\\.delta|org\\.apache\\.(hudi|iceberg|paimon"
            + "|hive\\.hcatalog))\\..*|org\\.apache\\.hadoop\\.hive\\.ql\\.io\\.(Acid|SymlinkText)InputFormat");

    private static final Pattern GLOB = Pattern.compile("[*?\\[{\\\\]");
    private static final String MANIFEST = "_manifest";
    private static final int MAX_MANIFEST_BYTES = 64 << 20;

    private final JobConf job;
    private final GatewayProcess gateway;

    /** The inputs by the part of their path that has no wildcard. */
    private final Map<Path, Input> inputs = new TreeMap<>();

    private final Set<Path> probed = new HashSet<>();

    /**
     * One input of the job.
     *
     * @param path the file, directory or glob
     * @param directories the names of the files that the job reads, for each directory on the way to them
     */
    private record Input(Path path, Map<Path, Set<String>> directories) {}

    InputCheck(JobConf job, GatewayProcess gateway) {
        this.job = job;
        this.gateway = gateway;
    }

    /**
     * Checks the job's input paths, and the files of its splits.
     *
     * @throws IOException if the job must not read them; the message is for the user
     */
    void run(Collection<Path> files) throws IOException {
        if (!job.getBoolean(Settings.CHECK_INPUT, true)
                || Stream.of(
                                MRJobConfig.INPUT_FORMAT_CLASS_ATTR,
                                "mapred.input.format.class",
                                FileInputFormat.PATHFILTER_CLASS)
                        .anyMatch(setting -> readsTables(job.get(setting, "")))) {
            return;
        }
        Set<Path> tables = new HashSet<>();
        for (String pair : job.getStringCollection(MultipleInputs.DIR_FORMATS)) {
            if (readsTables(pair.substring(pair.lastIndexOf(';') + 1))) {
                tables.add(base(qualified(new Path(pair.split(";", -1)[0]))));
            }
        }
        for (Path path : JobPacker.inputPaths(job)) {
            inputs.putIfAbsent(base(qualified(path)), new Input(qualified(path), new TreeMap<>()));
        }
        for (Path file : files) {
            if (!tables.contains(add(qualified(file)))) {
                add(withoutLinks(qualified(file)));
            }
        }
        inputs.keySet().removeAll(tables);
        for (Map.Entry<Path, Input> input : inputs.entrySet()) {
            check(input.getKey(), input.getValue());
        }
    }

    private boolean readsTables(String className) {
        return readsTables(className.isEmpty() ? null : job.getClassByNameOrNull(className));
    }

    private static boolean readsTables(@Nullable Class<?> type) {
        return type != null
                && (TABLE_READERS.matcher(type.getName()).matches()
                        || readsTables(type.getSuperclass())
                        || Stream.of(type.getInterfaces()).anyMatch(InputCheck::readsTables));
    }

    private Path qualified(Path path) {
        return path.makeQualified(FileSystem.getDefaultUri(job), job.getWorkingDirectory());
    }

    private static Path base(Path input) {
        Path base = input;
        for (Path each = input; each != null; each = each.getParent()) {
            base = GLOB.matcher(each.getName()).find() ? each.getParent() : base;
        }
        return base;
    }

    /** Adds a file to the nearest input above it, and returns that. A file that no setting names is its own input. */
    private Path add(Path file) {
        Path base = Stream.iterate(file, Objects::nonNull, Path::getParent)
                .filter(inputs::containsKey)
                .findFirst()
                .orElse(file);
        Input input = inputs.computeIfAbsent(base, absent -> new Input(file, new TreeMap<>()));
        Path parent = file.getParent();
        input.directories().computeIfAbsent(parent, absent -> new TreeSet<>()).add(file.getName());
        for (Path each = parent; each.depth() > base.depth(); each = each.getParent()) {
            input.directories().putIfAbsent(each.getParent(), new TreeSet<>());
        }
        return base;
    }

    /** Returns the place to which the links in a local path lead, which may be inside a table. */
    private static Path withoutLinks(Path file) throws IOException {
        return file.toUri().getScheme().equals("file")
                ? new Path(new File(file.toUri().getPath()).getCanonicalFile().toURI())
                : file;
    }

    private void check(Path base, Input input) throws IOException {
        // An InputFormat may have splits of its own, which name no file.
        if (input.directories().isEmpty() && input.path().equals(base) && isDirectory(base)) {
            input.directories().put(base, Set.of());
        }
        Map<String, String> samples = new HashMap<>(Map.of("", ""));
        input.directories().values().stream()
                .flatMap(Set::stream)
                .filter(name -> name.contains("."))
                .forEach(name -> samples.putIfAbsent(name.substring(name.lastIndexOf('.')), name));
        for (Path directory : input.directories().keySet()) {
            // The directory of a file that the job names is not listed, because it may be large and unrelated.
            Message request = describe(input, directory, directory.depth() >= base.depth());
            if (directory.depth() <= base.depth()) {
                request.addAll(Field.SAMPLE, samples.values());
            }
            for (String probe : gateway.call(request).all(Field.PROBE)) {
                Path path = new Path(
                        directory.toUri().getScheme(), directory.toUri().getAuthority(), probe);
                if (probed.add(path) && isDirectory(path)) {
                    request.add(Field.FOUND, probe).add(Field.FOUND, "");
                    list(path)
                            .forEach(entry -> request.add(Field.FOUND, probe)
                                    .add(Field.FOUND, entry.getPath().getName()));
                }
            }
            if (request.find(Field.FOUND).isPresent()) {
                gateway.call(request);
            }
        }
    }

    private Message describe(Input input, Path directory, boolean isListed) throws IOException {
        Set<String> files = input.directories().getOrDefault(directory, Set.of());
        int below = input.path().depth() - directory.depth();
        Message request = new Message(Message.Kind.CHECK_INPUT)
                .add(Field.INPUT, input.path())
                .add(Field.DIRECTORY, directory.toUri().getPath().replaceFirst("/*$", "/"))
                .addAll(Field.FILE_NAME, files)
                .add(Field.GLOB, below <= 0 ? "*" : below == 1 ? input.path().getName() : "");
        if (!isListed) {
            files.forEach(name -> request.add(Field.ENTRY, name).add(Field.ENTRY, 0));
            return request;
        }
        for (FileStatus entry : list(directory)) {
            String name = entry.getPath().getName();
            request.add(Field.ENTRY, entry.isDirectory() ? name + "/" : name).add(Field.ENTRY, entry.getLen());
            if (name.equals(MANIFEST) && entry.isFile() && entry.getLen() <= MAX_MANIFEST_BYTES) {
                request.add(Field.MANIFEST, orElse("", () -> read(entry.getPath())));
            }
        }
        return request;
    }

    private String read(Path file) throws IOException {
        try (InputStream in = file.getFileSystem(job).open(file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private boolean isDirectory(Path path) throws IOException {
        return orElse(false, () -> path.getFileSystem(job).getFileStatus(path).isDirectory());
    }

    private List<FileStatus> list(Path directory) throws IOException {
        return orElse(List.of(), () -> List.of(directory.getFileSystem(job).listStatus(directory)));
    }

    private interface Lookup<T> {
        T get() throws IOException;
    }

    /** The user may lack the right to look around the input, and an {@code InputFormat} may use a path as a name. */
    private static <T> T orElse(T unknown, Lookup<T> lookup) throws IOException {
        try {
            return lookup.get();
        } catch (FileNotFoundException
                | AccessDeniedException
                | AccessControlException
                | UnsupportedFileSystemException
                | UnsupportedOperationException e) {
            return unknown;
        }
    }
}
