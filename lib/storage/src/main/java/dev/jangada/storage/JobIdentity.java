package dev.jangada.storage;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a job among those of all clusters, in all their lives: what a job writes carries it, so that nothing of
 * one job is ever taken for another's.
 *
 * @param cluster the cluster's id
 * @param incarnation the life of the cluster that the job belongs to, which never comes again; job ids are unique
 *     within it. Empty where a master of an earlier release leads, which does not know it
 * @param job the job's id; ids of one incarnation are given out in the order of their length and letters
 * @param principal the user on whose behalf it runs, who owns what it publishes
 */
public record JobIdentity(String cluster, String incarnation, String job, Principal principal) {

    /** Identifies a job whose submitter was not authenticated. */
    public JobIdentity(String cluster, String incarnation, String job) {
        this(cluster, incarnation, job, Principal.NONE);
    }

    /** Returns whether both name the same job. The principal is ignored, because files do not keep all of it. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JobIdentity that && isSameIncarnation(that) && job.equals(that.job);
    }

    @Override
    public int hashCode() {
        return Objects.hash(cluster, incarnation, job);
    }

    /** What tells this job from all others, as a part of a file's name; throws if it could not be one. */
    public String tag() {
        return PartNames.check((incarnation.isEmpty() ? cluster : incarnation) + "-" + job);
    }

    public boolean isSameIncarnation(JobIdentity other) {
        return cluster.equals(other.cluster) && incarnation.equals(other.incarnation);
    }

    /** Whether a job of the same life of the same cluster was submitted before another. */
    public boolean isBefore(JobIdentity other) {
        int byLength = Integer.compare(job.length(), other.job.length());
        return isSameIncarnation(other) && (byLength == 0 ? job.compareTo(other.job) : byLength) < 0;
    }

    @Override
    public String toString() {
        return job + " of cluster " + cluster;
    }
}
