package dev.jangada.storage.table;

import dev.jangada.storage.ChangePlan;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.support.JsonFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An entry of a {@link ChangeLog}.
 *
 * @param plan the id of the job's {@link ChangePlan}, or an empty string if there is nothing to carry out
 * @param table the tag in the table's manifest when the plan was made, or an empty string if it had none
 * @param directories the directories that the job replaces; an empty name stands for the whole table
 * @param isAbandoned whether the entry only takes a number away from the job's delayed publishers
 */
record Change(
        JobIdentity job,
        String plan,
        String table,
        List<String> directories,
        List<PartitionChange> partitions,
        boolean isAbandoned) {

    static final JsonFile<Change> FILE =
            new JsonFile<>(Change.class, JsonFile.Style.CHECKSUMMED, "restore it from a copy of the table");

    static Change abandoned(JobIdentity job) {
        return new Change(job, "", "", List.of(), List.of(), true);
    }

    /** Announces an ordinary job, which publishes a directory by itself. */
    static Change announced(JobIdentity job, String directory) {
        return new Change(job, "", "", List.of(directory), List.of(), false);
    }

    /** Returns a directory that both this change and another one replace. */
    Optional<String> overlap(Set<String> others) {
        Set<String> own = Set.copyOf(directories);
        return Stream.concat(
                        directories.stream().filter(name -> TablePaths.isInAny(name, others)),
                        others.stream().filter(name -> TablePaths.isInAny(name, own)))
                .findFirst();
    }
}
