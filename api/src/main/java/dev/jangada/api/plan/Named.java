package dev.jangada.api.plan;

import dev.jangada.api.Mapper;
import dev.jangada.api.Type;
import dev.jangada.api.Utf8;

/**
 * Holds a record or pair on its way to the output that a function has named for it.
 *
 * @param output the name of the output
 * @param element the record or {@link Pair}
 */
public record Named(String output, Object element) {

    /** Refuses null, which is no name. */
    public Named {
        if (output == null) {
            throw new IllegalArgumentException(
                    "a function returned null for the name of an output: leave the record out with filter instead");
        }
    }

    /** Returns the function that {@link Tagged tags} an element with the name of its output. */
    static Mapper<Object, Utf8> tag(Mapper<Object, String> name) {
        return element -> Encoding.of(Type.STRING, new Named(name.map(element), element).output());
    }

    /** Returns the last step for elements that are tagged with the names of their outputs. */
    static RecordStep byTag() {
        return new RecordStep.Map(element -> {
            Tagged tagged = (Tagged) (element instanceof Pair pair ? pair.value() : element);
            Object plain = element instanceof Pair pair ? new Pair(pair.key(), tagged.value()) : tagged.value();
            return new Named(tagged.tag().toString(), plain);
        });
    }

    /** The last step of a job that writes by names. */
    static RecordStep by(Mapper<Object, String> name) {
        return new RecordStep.Map(element -> new Named(name.map(element), element));
    }
}
