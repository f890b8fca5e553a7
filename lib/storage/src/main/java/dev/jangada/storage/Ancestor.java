package dev.jangada.storage;

import java.util.Optional;

/**
 * A directory on the way from a path to the root of its storage. It need not exist.
 *
 * @param path the absolute path or URI, with symbolic links resolved and no trailing slash (except for a root)
 * @param publisher the job that published this directory as its output; empty if it is not an output
 */
public record Ancestor(String path, Optional<JobIdentity> publisher) {

    /** Returns the last component of the path. */
    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Returns whether the directory is named like a job's staging directory. */
    public boolean isStaging() {
        return name().startsWith(".") && name().indexOf(PartNames.STAGING_MARK, 1) > 0;
    }
}
