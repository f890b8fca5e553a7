package dev.jangada.hadoop.task;

import java.io.IOException;
import java.util.Optional;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.io.serializer.Deserializer;
import org.apache.hadoop.io.serializer.SerializationFactory;
import org.apache.hadoop.mapred.JobConf;

/** Describes the split of a map task that has failed, so that the user can find the bad input. */
final class SplitNames {
    private static final int MAX_LENGTH = 300;

    private SplitNames() {}

    /**
     * Returns a text such as {@code file:/in/a.gz:0+512}, or nothing if the split cannot be read or does not describe itself.
     *
     * @param offset the split's position in the file, at which its class name and its serialized form follow
     */
    static Optional<String> describe(JobConf job, Path file, long offset) {
        try (FSDataInputStream in = file.getFileSystem(job).open(file)) {
            in.seek(offset);
            Class<?> type = job.getClassByName(Text.readString(in));
            Deserializer<?> splits = new SerializationFactory(job).getDeserializer(type);
            splits.open(in);
            String name = splits.deserialize(null).toString().strip().replaceAll("\\s+", " ");
            if (name.isEmpty() || name.matches("[\\w.$]+@\\p{XDigit}+")) {
                return Optional.empty();
            }
            return Optional.of(name.length() <= MAX_LENGTH ? name : name.substring(0, MAX_LENGTH) + "...");
        } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
            return Optional.empty(); // The task's own failure is reported in any case.
        }
    }
}
