package dev.jangada.planner.check;

import dev.jangada.api.function.TaskContext;
import dev.jangada.api.function.Values;
import dev.jangada.planner.transform.Erasure;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Copies of the arguments of one call, with the location of its record. It is the context of a {@link Replay}. */
record Sample(Object first, Object second, String file, long offset, boolean hasLocation) implements TaskContext {
    /** Copies of the first values of a key. */
    record Group(List<Object> read, int limit) {
        /**
         * Returns a view of real values that adds copies to this group as they are read, or any other argument itself.
         */
        <T> T recording(T argument) {
            Copies copies = new Copies();
            Values<Object> view = () -> {
                Iterator<?> all = ((Values<?>) argument).iterator();
                return new Iterator<>() {
                    private boolean isFull;

                    @Override
                    public boolean hasNext() {
                        return all.hasNext();
                    }

                    @Override
                    public Object next() {
                        Object value = all.next();
                        isFull = isFull || read.size() == limit;
                        isFull = isFull || copies.of(value).map(read::add).isEmpty();
                        return value;
                    }
                };
            };
            return argument instanceof Values<?> ? Erasure.erase(view) : argument;
        }
    }

    static Sample of(Object first, Object second, @Nullable TaskContext context) {
        if (context == null || !context.hasLocation()) {
            return new Sample(first, second, "", 0, false);
        }
        try {
            return new Sample(first, second, context.file(), context.offset(), true);
        } catch (IllegalStateException generated) {
            return new Sample(first, second, "", context.offset(), true);
        }
    }

    /** Returns a number that is right for the first line, which is the one that functions look for. */
    @Override
    public long lineNumber() {
        return offset + 1;
    }

    @Override
    public void count(String name, long n) {}
}
