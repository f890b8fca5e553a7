package dev.jangada.storage;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a job uniquely across all clusters and their incarnations. A job stores its identity with the data that it
 * writes, so one job's files are never mistaken for another's.
 *
 * @param cluster the cluster id
 * @param incarnation the cluster's incarnation, which is never reused and within which job ids are unique
 * @param job the job id; within an incarnation, ids are assigned in order of length and then alphabetically
 * @param principal the user for whom the job runs, and who owns its output
 */
public record JobIdentity(String cluster, String incarnation, String job, Principal principal) {
    /** Owns the temporary local output in which an attempt collects files before it uploads them. */
    public static final JobIdentity SPOOL = new JobIdentity("spool", "spool", "files");

    /** The incarnations of a cluster that was recovered have this many leading characters of their names in common. */
    private static final int ORIGIN_LENGTH = 16;

    /** Identifies a job whose submitter was not authenticated. */
    public JobIdentity(String cluster, String incarnation, String job) {
        this(cluster, incarnation, job, Principal.NONE);
    }

    /** Returns whether both identify the same job. The principal is ignored, because files store only part of it. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JobIdentity that && isSameIncarnation(that) && job.equals(that.job);
    }

    @Override
    public int hashCode() {
        return Objects.hash(cluster, incarnation, job);
    }

    /** Returns a string that is unique to this job, for use in file names. Throws if it is not a safe file name. */
    public String tag() {
        return PartNames.check(incarnation + "-" + job);
    }

    public boolean isSameIncarnation(JobIdentity other) {
        return cluster.equals(other.cluster) && incarnation.equals(other.incarnation);
    }

    /** Returns whether this job was submitted before another job of the same cluster incarnation. */
    public boolean isBefore(JobIdentity other) {
        int byLength = Integer.compare(job.length(), other.job.length());
        return isSameIncarnation(other) && (byLength == 0 ? job.compareTo(other.job) : byLength) < 0;
    }

    /**
     * Returns whether the job with this {@linkplain #tag tag} was submitted after this one. That is known only for jobs of
     * one cluster, with any number of recoveries between them.
     */
    public boolean isBeforeJobWithTag(String tag) {
        int start = tag.lastIndexOf("-job-");
        if (start < 0 || !origin(tag.substring(0, start)).equals(origin(incarnation))) {
            return false;
        }
        return isBefore(new JobIdentity(cluster, incarnation, tag.substring(start + 1)));
    }

    private static String origin(String incarnation) {
        return incarnation.substring(0, Math.min(incarnation.length(), ORIGIN_LENGTH));
    }

    @Override
    public String toString() {
        return job + " of cluster " + cluster;
    }
}
