package dev.jangada.master.artifact;

import dev.jangada.protocol.v1.Resources;

/**
 * The limits on a master's artifacts. Uploads in progress count too.
 *
 * @param totalBytes the maximum size of all artifacts
 * @param userBytes the maximum size of the artifacts that one user needs at a time
 * @param logBytes the free disk space without which the master does not start
 */
public record ArtifactLimits(long totalBytes, long userBytes, long logBytes) {
    /** Returns the limits of 4 GiB in total and 1 GiB for each user. */
    public static ArtifactLimits beside(long logBytes) {
        return new ArtifactLimits(4L << 30, 1L << 30, logBytes);
    }

    /**
     * Returns the disk space that artifacts must leave free. It is what the master needs to start, and a margin in
     * which the log and the snapshots can grow: 5% of the disk, but at most four times the first amount.
     */
    long reserveBytes(Resources disk) {
        return logBytes + Math.min(4 * logBytes, disk.getDiskBytes() / 20);
    }
}
