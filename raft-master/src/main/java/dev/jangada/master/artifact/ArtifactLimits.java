package dev.jangada.master.artifact;

/**
 * The size limits for a master's artifacts.
 *
 * @param artifactBytes the maximum size of one artifact
 * @param totalBytes the maximum size of all artifacts, including uploads in progress
 */
public record ArtifactLimits(long artifactBytes, long totalBytes) {
    /** 256 MiB per artifact and 4 GiB in total. */
    public static final ArtifactLimits DEFAULT = new ArtifactLimits(ArtifactRepository.LENGTH_MAX, 4L << 30);
}
