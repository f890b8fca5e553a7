package dev.jangada.scripts;

import dev.jangada.api.function.Collector;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.Utf8;
import dev.jangada.pipe.CommandException;
import java.util.ArrayList;
import java.util.List;

/** Receives the result of a stop condition, which runs outside a task and has no input location or counters. */
final class ConditionResult implements Collector<Utf8>, TaskContext {
    private final List<Boolean> results = new ArrayList<>();

    boolean holds() {
        if (results.size() != 1) {
            throw CommandException.permanent("the stop condition must have one result, but has " + results.size());
        }
        return results.get(0);
    }

    @Override
    public void emit(Utf8 json) {
        results.add(Boolean.parseBoolean(json.toString()));
    }

    @Override
    public TaskContext context() {
        return this;
    }

    @Override
    public void count(String name, long n) {
        if (n != 0) {
            throw CommandException.permanent(
                    "a condition cannot add to counter '" + name + "': count in a function of the loop's body");
        }
    }

    @Override
    public boolean hasLocation() {
        return false;
    }

    @Override
    public String file() {
        throw noLocation();
    }

    @Override
    public long offset() {
        throw noLocation();
    }

    @Override
    public long lineNumber() {
        throw noLocation();
    }

    private static IllegalStateException noLocation() {
        return new IllegalStateException("a stop condition has no input location");
    }
}
