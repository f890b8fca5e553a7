package dev.jangada.core.command;

import dev.jangada.api.Priority;
import java.util.Collections;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Identifies who submitted a job, for listings, quotas, scheduling and usage reports. Only its fingerprint matters when two
 * submissions are compared.
 *
 * @param submitter the user name; empty if unknown
 * @param labels the job's labels, sorted by key
 * @param principal the authenticated submitter as {@code USER@CA}, who owns the output; empty without certificates
 * @param isOperator whether the principal was an operator when the job was submitted
 * @param fingerprint the client's hash of what the user asked for; 0 if it sent none
 * @param priority the job's current priority
 */
public record JobOrigin(
        String submitter,
        SortedMap<String, String> labels,
        String principal,
        boolean isOperator,
        long fingerprint,
        Priority priority) {

    /** The origin of a job without a submitter or labels. */
    public static final JobOrigin NONE = new JobOrigin("", new TreeMap<>());

    public JobOrigin {
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }

    /** The origin of a job whose submitter was not authenticated. */
    public JobOrigin(String submitter, SortedMap<String, String> labels) {
        this(submitter, labels, "", false, 0, Priority.NORMAL);
    }

    /** Returns a copy with a different priority. */
    public JobOrigin with(Priority other) {
        return new JobOrigin(submitter, labels, principal, isOperator, fingerprint, other);
    }

    /** Returns the labels as {@code key=value,key=value}. */
    public String labelText() {
        StringJoiner text = new StringJoiner(",");
        labels.forEach((key, value) -> text.add(key + "=" + value));
        return text.toString();
    }
}
