package dev.jangada.planner.transform;

import dev.jangada.api.function.MapFunction;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;

/**
 * Holds a record or pair on its way to the output that a function has named for it.
 *
 * @param output the name of the output
 * @param element the record or {@link Pair}
 */
public record NamedOutputRecord(String output, Object element) {

    /** Refuses null, which is no name. */
    public NamedOutputRecord {
        if (output == null) {
            throw new IllegalArgumentException(
                    "a function returned null for the name of an output: leave the record out with filter instead");
        }
    }

    /** Returns the function that {@link TaggedValue tags} an element with the name of its output. */
    public static MapFunction<Object, Utf8> tag(MapFunction<Object, String> name) {
        return element -> Encoding.encode(Type.STRING, new NamedOutputRecord(name.map(element), element).output());
    }

    /** Returns the last step for elements that are tagged with the names of their outputs. */
    public static Transform byTag() {
        return new Transform.Map(element -> {
            TaggedValue tagged = (TaggedValue) (element instanceof Pair pair ? pair.value() : element);
            Object plain = element instanceof Pair pair ? new Pair(pair.key(), tagged.value()) : tagged.value();
            return new NamedOutputRecord(tagged.tag().toString(), plain);
        });
    }

    /** The last step of a job that writes by names. */
    public static Transform by(MapFunction<Object, String> name) {
        return new Transform.Map(element -> new NamedOutputRecord(name.map(element), element));
    }
}
