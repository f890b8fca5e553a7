package dev.jangada.api.function;

import java.util.ArrayList;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The values of one key. They can be iterated only <b>once</b>, in the task's thread, and only while the function
 * that received them is running. The values are streamed, so they need not fit in memory. Each value may be kept.
 *
 * @param <V> the value type
 */
public interface Values<V> extends Iterable<V> {
    /**
     * Returns the values as a sequential stream. This counts as their one iteration, and the stream must be consumed
     * before the function returns.
     *
     * @return the values in their order
     * @throws IllegalStateException if the values have already been iterated
     */
    default Stream<V> stream() {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED), false);
    }

    /**
     * Copies the values into a list, which must fit in memory. This counts as their one iteration.
     *
     * @return a new, modifiable list of the values in their order
     * @throws IllegalStateException if the values have already been iterated
     */
    default List<V> toList() {
        List<V> all = new ArrayList<>();
        forEach(all::add);
        return all;
    }
}
