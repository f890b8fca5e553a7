package dev.jangada.chaos.docker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Deals its cards one after the other, and when all are dealt, the same again in the same order. Not thread-safe. */
final class ShuffledCycle<T> {
    private final List<T> items;
    private int position;

    /** Shuffles the cards, of which there must be some. */
    ShuffledCycle(List<T> items, Random random) {
        if (items.isEmpty()) {
            throw new IllegalArgumentException("a deck needs at least one card");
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
