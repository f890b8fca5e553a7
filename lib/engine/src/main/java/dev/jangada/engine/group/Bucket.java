package dev.jangada.engine.group;

import dev.jangada.engine.run.RecordRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * All records of some keys, from one or two inputs. Within a key, those of the first input come first.
 *
 * @param first the only input, or the right side of a join
 * @param second the left side of a join
 */
public record Bucket(List<RecordRange> first, List<RecordRange> second) {
    /** The memory that a {@link KeyIndex} needs for each record, beside its bytes. */
    static final int INDEX_BYTES = 40;

    /** Returns a bucket with empty lists that can be added to. */
    public static Bucket empty() {
        return new Bucket(new ArrayList<>(), new ArrayList<>());
    }

    /** Returns a bucket with the records of several. */
    public static Bucket of(Collection<Bucket> parts) {
        return new Bucket(
                parts.stream().flatMap(part -> part.first().stream()).toList(),
                parts.stream().flatMap(part -> part.second().stream()).toList());
    }

    /** Returns a bucket with the inputs in the other order. */
    public Bucket swapped() {
        return new Bucket(/* first= */ second, /* second= */ first);
    }

    /** Returns the ranges of both inputs in order. */
    List<RecordRange> all() {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** Returns the size of the records in run file format. */
    public long bytes() {
        return all().stream().mapToLong(RecordRange::bytes).sum();
    }

    public long records() {
        return all().stream().mapToLong(RecordRange::records).sum();
    }

    /** Returns the memory that the records need together with their index. */
    long memory() {
        return bytes() + INDEX_BYTES * records();
    }
}
