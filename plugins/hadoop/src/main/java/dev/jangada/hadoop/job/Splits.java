package dev.jangada.hadoop.job;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.UnsupportedFileSystemException;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.io.serializer.Deserializer;
import org.apache.hadoop.io.serializer.SerializationFactory;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapreduce.InputSplit;
import org.apache.hadoop.mapreduce.lib.input.CombineFileSplit;
import org.apache.hadoop.mapreduce.lib.input.FileSplit;
import org.jspecify.annotations.Nullable;

/** Reads the splits of a job. A split is identified by its offset in {@code job.split}. Not thread-safe. */
public final class Splits {
    private static final int MAX_LENGTH = 300;

    /** A split may refer to itself. */
    private static final int MAX_DEPTH = 8;

    private final JobConf job;
    private final Path file;
    private final Map<Path, FileStatus> statuses = new HashMap<>();

    public Splits(JobConf job, Path file) {
        this.job = job;
        this.file = file;
    }

    /**
     * Returns a text such as {@code file:/in/a.gz:0+512}, or nothing if the split cannot be read or does not describe
     * itself.
     */
    public Optional<String> describe(long offset) {
        try {
            String name = read(offset).toString().strip().replaceAll("\\s+", " ");
            if (name.isEmpty() || name.matches("[\\w.$]+@\\p{XDigit}+")) {
                return Optional.empty();
            }
            return Optional.of(name.length() <= MAX_LENGTH ? name : name.substring(0, MAX_LENGTH) + "...");
        } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
            return Optional.empty(); // The task's own failure is reported in any case.
        }
    }

    /**
     * Returns a hash of the lengths and modification times of a split's files. It is 0 if they are unknown or missing:
     * an {@code InputFormat} may use a path as a mere name, and a mapper may move a file that it has read.
     */
    public long version(long offset) throws IOException {
        try {
            long hash = 0;
            for (Path path : files(read(offset), 0)) {
                FileStatus status = statuses.containsKey(path)
                        ? statuses.get(path)
                        : path.getFileSystem(job).getFileStatus(path);
                statuses.put(path, status);
                hash = status.isFile()
                        ? (hash * 1_000_003 + status.getLen()) * 1_000_003 + status.getModificationTime()
                        : hash;
            }
            return hash;
        } catch (FileNotFoundException
                | UnsupportedFileSystemException
                | ReflectiveOperationException
                | RuntimeException
                | LinkageError e) {
            return 0;
        }
    }

    /** Returns the existing files that {@link #version} has met. */
    public List<Path> files() {
        return statuses.entrySet().stream()
                .filter(known -> known.getValue().isFile())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Finds the paths in a split. One of another class, as of a join or a user, may hold paths and other splits. */
    private static List<Path> files(@Nullable Object value, int depth) throws IllegalAccessException {
        if (value instanceof Path path) {
            return List.of(path);
        } else if (value instanceof FileSplit one) {
            return List.of(one.getPath());
        } else if (value instanceof org.apache.hadoop.mapred.FileSplit one) {
            return List.of(one.getPath());
        } else if (value instanceof CombineFileSplit several) {
            return List.of(several.getPaths());
        }
        List<Path> paths = new ArrayList<>();
        for (Object part : depth < MAX_DEPTH ? parts(value) : List.of()) {
            paths.addAll(files(part, depth + 1));
        }
        return paths;
    }

    private static Collection<?> parts(@Nullable Object value) throws IllegalAccessException {
        if (value instanceof Object[] array) {
            return Arrays.asList(array);
        } else if (value instanceof Collection<?> all) {
            return all;
        }
        List<@Nullable Object> parts = new ArrayList<>();
        if (value instanceof InputSplit || value instanceof org.apache.hadoop.mapred.InputSplit) {
            for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                        parts.add(field.get(value));
                    }
                }
            }
        }
        return parts;
    }

    private Object read(long offset) throws IOException, ClassNotFoundException {
        try (FSDataInputStream in = file.getFileSystem(job).open(file)) {
            in.seek(offset);
            Class<?> type = job.getClassByName(Text.readString(in));
            Deserializer<?> splits = new SerializationFactory(job).getDeserializer(type);
            splits.open(in);
            return splits.deserialize(null);
        }
    }
}
