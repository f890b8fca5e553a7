package dev.jangada.storage;

import dev.jangada.storage.local.OutputLayout;
import java.util.Optional;

/**
 * One of the directories on the way from a path to the root of its storage. It need not exist.
 *
 * @param path its absolute path or URI, without symbolic links and without a final slash (except for a root)
 * @param publisher the job whose output it is; empty if it is no output
 */
public record Ancestor(String path, Optional<JobIdentity> publisher) {

    /** The last component of the path. */
    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Whether it has the name of a directory that holds the unpublished files of a job. */
    public boolean isStaging() {
        return OutputLayout.isPrivateName(name());
    }
}
