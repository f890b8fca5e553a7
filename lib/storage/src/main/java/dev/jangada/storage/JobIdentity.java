package dev.jangada.storage;

import java.util.Objects;
import java.util.Optional;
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
     * Returns whether the job with this {@linkplain #tag tag} was submitted after this one. That is known only for jobs
     * of one cluster, with any number of recoveries between them.
     */
    public boolean isBeforeJobWithTag(String tag) {
        return ofTag(tag)
                .filter(other -> origin(other.incarnation).equals(origin(incarnation)))
                .filter(other -> isBefore(new JobIdentity(cluster, incarnation, other.job)))
                .isPresent();
    }

    /**
     * Returns the {@linkplain #tag tag} {@code next} if it is that of a job, unless that job was submitted before the
     * one with the tag {@code known}. Otherwise returns {@code known}, which may be empty.
     */
    public static String laterJobTag(String known, String next) {
        return ofTag(next).filter(job -> !job.isBeforeJobWithTag(known)).isPresent() ? next : known;
    }

    /** A tag does not name the cluster. A writer that is not a job has a tag of another form. */
    private static Optional<JobIdentity> ofTag(String tag) {
        int start = tag.lastIndexOf("-job-");
        return start < 0
                ? Optional.empty()
                : Optional.of(new JobIdentity("", tag.substring(0, start), tag.substring(start + 1)));
    }

    private static String origin(String incarnation) {
        return incarnation.substring(0, Math.min(incarnation.length(), ORIGIN_LENGTH));
    }

    @Override
    public String toString() {
        return job + " of cluster " + cluster;
    }
}
