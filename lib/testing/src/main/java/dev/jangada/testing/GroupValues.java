package dev.jangada.testing;

import dev.jangada.api.function.Values;
import dev.jangada.api.type.Type;
import java.util.Iterator;
import java.util.List;

/**
 * The values of one key, as a function receives them. They can be iterated once, during the call. Each value may be
 * retained.
 */
final class GroupValues implements Values<Object>, AutoCloseable {
    private final List<LocalShuffle.EncodedPair> pairs;
    private final Type<Object> type;
    private final LocalTask attempt;
    private boolean isIterated;
    private boolean isOver;

    GroupValues(List<LocalShuffle.EncodedPair> pairs, Type<Object> type, LocalTask attempt) {
        this.pairs = pairs;
        this.type = type;
        this.attempt = attempt;
    }

    private void checkUse() {
        attempt.checkUse();
        if (isOver) {
            throw new IllegalStateException("the values of a key are available only during the call that"
                    + " receives them: copy them to a list to use them later");
        }
    }

    @Override
    public Iterator<Object> iterator() {
        checkUse();
        if (isIterated) {
            throw new IllegalStateException(
                    "the values of a key can be iterated only once:" + " copy them to a list to read them again");
        }
        isIterated = true;
        Iterator<LocalShuffle.EncodedPair> all = pairs.iterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                checkUse();
                return all.hasNext();
            }

            @Override
            public Object next() {
                checkUse();
                return LocalShuffle.decode(type, all.next().value());
            }
        };
    }

    @Override
    public void close() {
        isOver = true;
    }
}
