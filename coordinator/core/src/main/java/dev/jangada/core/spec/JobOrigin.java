package dev.jangada.core.spec;

import dev.jangada.api.Priority;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Identifies who submitted a job, for listings, quotas, scheduling and usage reports. Only its fingerprint matters when
 * two submissions are compared.
 *
 * @param submitter the user name; empty if unknown
 * @param labels the job's labels, sorted by key
 * @param principal the authenticated submitter as {@code USER@CA}, who owns the output; empty without certificates
 * @param isOperator whether the principal was an operator when the job was submitted
 * @param fingerprint the client's hash of what the user asked for; 0 if it sent none
 * @param priority the job's current priority
 * @param paths what the client found when it compared the job's paths with the workers
 */
public record JobOrigin(
        String submitter,
        SortedMap<String, String> labels,
        String principal,
        boolean isOperator,
        long fingerprint,
        Priority priority,
        Paths paths) {

    /** The origin of a job without a submitter or labels. */
    public static final JobOrigin NONE = new JobOrigin("", new TreeMap<>());

    public JobOrigin {
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }

    /** The origin of a job whose submitter was not authenticated. */
    public JobOrigin(String submitter, SortedMap<String, String> labels) {
        this(submitter, labels, "", false, 0, Priority.NORMAL, Paths.UNKNOWN);
    }

    /** Returns a copy with a different priority. */
    public JobOrigin with(Priority other) {
        return new JobOrigin(submitter, labels, principal, isOperator, fingerprint, other, paths);
    }

    /**
     * Identifies the file systems that a job's local paths mean.
     *
     * @param workersWithout the ids of the workers that saw other files at the submission, or none
     */
    public record Paths(List<Directory> directories, List<String> workersWithout) {
        /** The value for a job without local paths. */
        public static final Paths UNKNOWN = new Paths(List.of(), List.of());

        public Paths {
            directories = List.copyOf(directories);
            workersWithout = List.copyOf(workersWithout);
        }

        /** Returns all of the text, for limits on its size. */
        public List<String> texts() {
            return Stream.concat(directories.stream().map(Directory::path), workersWithout.stream())
                    .toList();
        }
    }

    /**
     * A directory at or above a path of the job. A host on which it has another inode lacks its file system.
     *
     * @param isWritten whether the job's output is below it
     */
    public record Directory(String path, long inode, boolean isWritten) {}

    /** Returns the labels as {@code key=value,key=value}. */
    public String labelText() {
        StringJoiner text = new StringJoiner(",");
        labels.forEach((key, value) -> text.add(key + "=" + value));
        return text.toString();
    }
}
