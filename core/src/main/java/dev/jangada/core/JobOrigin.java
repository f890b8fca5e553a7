package dev.jangada.core;

import java.util.Collections;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Says whose a job is, for lists and accounts. It is no part of what makes two submits the same.
 *
 * @param submitter empty if it is not known
 * @param labels by key
 */
public record JobOrigin(String submitter, SortedMap<String, String> labels) {
    /** Of a job from before log format 7. */
    public static final JobOrigin NONE = new JobOrigin("", new TreeMap<>());

    public JobOrigin {
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }

    /** The labels as {@code key=value,key=value}. */
    public String labelText() {
        StringJoiner text = new StringJoiner(",");
        labels.forEach((key, value) -> text.add(key + "=" + value));
        return text.toString();
    }
}
