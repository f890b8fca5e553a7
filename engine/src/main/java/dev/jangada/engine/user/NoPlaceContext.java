package dev.jangada.engine.user;

import dev.jangada.api.TaskContext;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.FailureLatch;
import java.util.function.ObjLongConsumer;

/** The context of combine and reduce functions: counters, but no place in the input. */
public final class NoPlaceContext implements TaskContext {

    private final ObjLongConsumer<String> counters;

    /** Counts into a tally. */
    public NoPlaceContext(CounterTally tally, FailureLatch latch) {
        this.counters = (name, n) -> PlaceContext.count(name, n, tally, latch);
    }

    /** Counts into another context. */
    public NoPlaceContext(TaskContext other) {
        this.counters = other::count;
    }

    @Override
    public String file() {
        throw noPlace("file()");
    }

    @Override
    public long offset() {
        throw noPlace("offset()");
    }

    @Override
    public long lineNumber() {
        throw noPlace("lineNumber()");
    }

    @Override
    public void count(String name, long n) {
        counters.accept(name, n);
    }

    static IllegalStateException noPlace(String method) {
        return new IllegalStateException(
                method + " is not known after a grouping or a join: a key's values come from many places");
    }
}
