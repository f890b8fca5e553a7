package dev.jangada.planner.transform;

import dev.jangada.api.function.MapFunction;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;

/**
 * A record or pair together with the name of the output that it is written to.
 *
 * @param output the name of the output
 * @param element the record or {@link Pair}
 */
public record NamedOutputRecord(String output, Object element) {

    /** Rejects a null name. */
    public NamedOutputRecord {
        if (output == null) {
            throw new IllegalArgumentException(
                    "a function returned null for the name of an output: use filter to drop a record");
        }
    }

    /** Returns a function that encodes the output name of an element, for use as the tag of a {@link TaggedValue}. */
    public static MapFunction<Object, Utf8> tag(MapFunction<Object, String> name) {
        return element -> Encoding.encode(Type.STRING, new NamedOutputRecord(name.map(element), element).output());
    }

    /** Returns the final transform for elements that are already tagged with their output names. */
    public static Transform byTag() {
        return new Transform.Map(element -> {
            TaggedValue tagged = (TaggedValue) (element instanceof Pair pair ? pair.value() : element);
            Object plain = element instanceof Pair pair ? new Pair(pair.key(), tagged.value()) : tagged.value();
            return new NamedOutputRecord(tagged.tag().toString(), plain);
        });
    }

    /** Returns the final transform that computes the output name of each element. */
    public static Transform by(MapFunction<Object, String> name) {
        return new Transform.Map(element -> new NamedOutputRecord(name.map(element), element));
    }

    /** Returns the final transform for pairs of a directory and a record. */
    public static Transform byKey(String prefix) {
        return new Transform.Map(pair -> {
            String directory = (String) ((Pair) pair).key();
            return new NamedOutputRecord(prefix.isEmpty() ? directory : prefix + directory, ((Pair) pair).value());
        });
    }
}
