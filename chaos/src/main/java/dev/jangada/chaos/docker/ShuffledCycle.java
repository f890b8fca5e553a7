package dev.jangada.chaos.docker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Returns the items of a shuffled list in order, and then starts over in the same order. Not thread-safe. */
final class ShuffledCycle<T> {
    private final List<T> items;
    private int position;

    /** Shuffles the items. There must be at least one. */
    ShuffledCycle(List<T> items, Random random) {
        if (items.isEmpty()) {
            throw new IllegalArgumentException("the list of items must not be empty");
        }
        this.items = new ArrayList<>(items);
        Collections.shuffle(this.items, random);
    }

    T next() {
        return items.get(position++ % items.size());
    }

    int size() {
        return items.size();
    }
}
