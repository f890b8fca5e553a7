package dev.jangada.data;

import dev.jangada.api.internal.SchemaCodec;
import java.time.Instant;
import java.util.List;

/**
 * Describes a data set after one change.
 *
 * @param number from 1; 0 before the first
 * @param time when it was made, by its writer's clock
 * @param operation what the writer did
 * @param writer its tag
 * @param parent the tag of the writer of the version before
 * @param changed the number of the last version that changed what is in the data set
 * @param content what is in it
 */
public record Version(
        long number, Instant time, Operation operation, String writer, String parent, long changed, Content content) {
    private static final int HASH_BITS = 30;

    static final Version NONE = new Version(0, Instant.EPOCH, Operation.REMOVE, "", "", 0, Content.NONE);

    /** Names what a writer does. */
    public enum Operation {
        /** Replaces all objects. */
        SAVE,
        /** Adds a run. */
        APPEND,
        /** Removes the data set. */
        REMOVE,
        /** Replaces runs by one with the same objects. */
        MERGE,
        /** Uses up the turn of a writer that has failed. */
        ABANDON
    }

    /**
     * Lists what is in a data set.
     *
     * @param schemas how its objects are encoded
     * @param runs the oldest first; none if there is no such data set
     * @param owner the name of the {@link dev.jangada.storage.Principal principal} that created or last replaced it; empty if it has no owner
     */
    public record Content(Schemas schemas, List<Run> runs, String owner) {
        static final Content NONE = new Content(new Schemas(SchemaCodec.TEXT, SchemaCodec.TEXT), List.of(), "");

        /** Copies the list. */
        public Content {
            runs = List.copyOf(runs);
        }
    }

    /** Its number and a hash of its writer, by which jobs ask for it: numbers begin anew when somebody deletes the whole directory. */
    public long id() {
        return (number << HASH_BITS) | (writer.hashCode() & ((1L << HASH_BITS) - 1));
    }

    static long numberOf(long id) {
        return id >>> HASH_BITS;
    }

    /** Whether there is such a data set; it may be empty. */
    public boolean exists() {
        return !runs().isEmpty();
    }

    /** Its runs, the oldest first. */
    public List<Run> runs() {
        return content.runs();
    }

    /** The user that it belongs to, as {@code USER@CA}; empty if it has no owner. */
    public String owner() {
        return content.owner();
    }

    /** How its objects are encoded. */
    public Schemas schemas() {
        return content.schemas();
    }

    /** The objects of all runs: a key that several have counts several times. */
    public long records() {
        return runs().stream().mapToLong(Run::records).sum();
    }

    /** The bytes of all runs. */
    public long bytes() {
        return runs().stream().mapToLong(Run::bytes).sum();
    }

    /** The parts of all runs. */
    public int parts() {
        return runs().stream().mapToInt(run -> run.parts().size()).sum();
    }

    /** The most parts that a run has. */
    public int partitions() {
        return runs().stream().mapToInt(run -> run.parts().size()).max().orElse(1);
    }

    boolean hasRun(String tag) {
        return runs().stream().anyMatch(run -> run.tag().equals(tag));
    }

    Version next(Instant now, Operation how, String by, Content made) {
        boolean isSame = how == Operation.MERGE || how == Operation.ABANDON;
        return new Version(number + 1, now, how, by, writer, isSame ? changed : number + 1, made);
    }
}
