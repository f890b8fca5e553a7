package dev.jangada.data;

import dev.jangada.common.type.SchemaCodec;
import dev.jangada.storage.JobIdentity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of a data set after one change. The components are the fields of its file.
 *
 * @param number the version number, from 1; 0 before the first version
 * @param time the creation time, by the writer's clock
 * @param operation the change that the writer made
 * @param writer the writer's tag
 * @param parent the tag of the previous version's writer
 * @param changed the number of the last version that changed the objects
 * @param lastJob the tag of the last submitted job that has changed the objects; empty if there is none
 * @param content the schemas, runs and owner
 * @param earlierRuns the runs that hold records in the earlier layout
 */
public record Version(
        long number,
        Instant time,
        Operation operation,
        String writer,
        String parent,
        long changed,
        String lastJob,
        Content content,
        List<EarlierRun> earlierRuns) {
    private static final int HASH_BITS = 30;

    static final Version NONE = new Version(0, Instant.EPOCH, Operation.REMOVE, "", "", 0, "", Content.NONE, List.of());

    /** Copies the list. */
    public Version {
        earlierRuns = List.copyOf(earlierRuns);
    }

    /** A kind of change. */
    public enum Operation {
        /** Replaces all objects. */
        SAVE,
        /** Adds a run. */
        APPEND,
        /** Removes the data set. */
        REMOVE,
        /** Replaces several runs with one run that has the same objects. */
        MERGE,
        /** Changes nothing. It uses up a failed writer's one version, so the writer cannot commit later. */
        ABANDON
    }

    /**
     * The content of a data set.
     *
     * @param schemas the schemas of the objects
     * @param runs the runs, oldest first; empty if the data set does not exist
     * @param owner the name of the {@link dev.jangada.storage.Principal principal} that created or last replaced the
     *     data set; empty if it has no owner
     */
    public record Content(Schemas schemas, List<Run> runs, String owner) {
        static final Content NONE = new Content(new Schemas(SchemaCodec.TEXT, SchemaCodec.TEXT), List.of(), "");

        /** Copies the list. */
        public Content {
            runs = List.copyOf(runs);
        }
    }

    /**
     * Returns the id by which jobs refer to this version. It combines the number with a hash of the writer, because
     * numbers restart if the data set's directory is deleted.
     */
    public long id() {
        return (number << HASH_BITS) | (writer.hashCode() & ((1L << HASH_BITS) - 1));
    }

    static long numberOf(long id) {
        return id >>> HASH_BITS;
    }

    /** Returns whether the data set exists in this version. An existing data set may have no objects. */
    public boolean exists() {
        return !runs().isEmpty();
    }

    /** Returns the runs, oldest first. */
    public List<Run> runs() {
        return content.runs();
    }

    /** Returns the owner as {@code USER@CA}, or an empty string if there is none. */
    public String owner() {
        return content.owner();
    }

    /** Returns the schemas of the objects. */
    public Schemas schemas() {
        return content.schemas();
    }

    /** Returns the number of objects in all runs. A key that occurs in several runs is counted several times. */
    public long records() {
        return runs().stream().mapToLong(Run::records).sum();
    }

    /** Returns the size of all runs in bytes. */
    public long bytes() {
        return runs().stream().mapToLong(Run::bytes).sum();
    }

    /** Returns the number of parts in all runs. */
    public int parts() {
        return runs().stream().mapToInt(run -> run.parts().size()).sum();
    }

    /** Returns the largest number of partitions that can be read separately in any run. */
    public int partitions() {
        return runs().stream().mapToInt(this::partitions).max().orElse(1);
    }

    int partitions(Run run) {
        boolean movesKeys = conversion(run, schemas())
                .filter(EarlierRun.Conversion::movesKeys)
                .isPresent();
        return movesKeys ? 1 : run.parts().size();
    }

    /** Returns how the objects of a run become those of the given schemas, or empty if they need no conversion. */
    Optional<EarlierRun.Conversion> conversion(Run run, Schemas wanted) {
        return earlierRuns.stream()
                .filter(earlier -> earlier.tag().equals(run.tag()))
                .findFirst()
                .map(earlier -> earlier.to(wanted).orElseThrow());
    }

    /** Returns whether all runs are of the earlier layout, and can be converted to the given schemas. */
    boolean convertsTo(Schemas wanted) {
        return earlierRuns.size() == runs().size()
                && earlierRuns.stream().allMatch(run -> run.to(wanted).isPresent());
    }

    boolean hasRun(String tag) {
        return runs().stream().anyMatch(run -> run.tag().equals(tag));
    }

    Version next(Instant now, Operation how, String by, Content made) {
        boolean isSame = how == Operation.MERGE || how == Operation.ABANDON;
        List<EarlierRun> kept = earlierRuns.stream()
                .filter(earlier -> made.runs().stream().map(Run::tag).anyMatch(earlier.tag()::equals))
                .toList();
        String last = isSame ? lastJob : JobIdentity.laterJobTag(lastJob, by);
        return new Version(number + 1, now, how, by, writer, isSame ? changed : number + 1, last, made, kept);
    }
}
