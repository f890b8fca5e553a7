package dev.jangada.engine.user;

import dev.jangada.api.function.TaskContext;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.FailureLatch;
import java.util.function.ObjLongConsumer;

/** The {@link TaskContext} of functions after a grouping or a join. It provides counters but no input location. */
public final class UnlocatedTaskContext implements TaskContext {

    private final ObjLongConsumer<String> counters;

    /** Creates a context that adds to a tally. */
    public UnlocatedTaskContext(CounterTally tally, FailureLatch latch) {
        this.counters = (name, n) -> LocatedTaskContext.count(name, n, tally, latch);
    }

    /** Creates a context that adds to the counters of another context. */
    public UnlocatedTaskContext(TaskContext other) {
        this.counters = other::count;
    }

    @Override
    public boolean hasLocation() {
        return false;
    }

    @Override
    public String file() {
        throw noLocation("file()");
    }

    @Override
    public long offset() {
        throw noLocation("offset()");
    }

    @Override
    public long lineNumber() {
        throw noLocation("lineNumber()");
    }

    @Override
    public void count(String name, long n) {
        counters.accept(name, n);
    }

    static IllegalStateException noLocation(String method) {
        return new IllegalStateException(method
                + " is not available after a grouping, a join or a transform: read it earlier and keep it"
                + " in the record");
    }
}
