package dev.jangada.planner.graph;

import dev.jangada.common.CacheReport.Obstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects what the records of one unit depend on, beyond its input and its code. It exists only while a task with a
 * cache computes the unit. Owned by the task's thread.
 */
public final class UnitScope implements AutoCloseable {
    private static final ThreadLocal<@Nullable UnitScope> CURRENT = new ThreadLocal<>();

    private final boolean hasVersion;
    private final List<Dependency> dependencies = new ArrayList<>();
    private @Nullable Obstacle obstacle;

    /** What a stored unit is valid for. */
    public enum Kind {
        /** A file on the worker. Its state is its length and its times of modification and change, in microseconds. */
        FILE,
        /**
         * A directory whose name has the version of an installed library. It must exist. Its state is the SHA-256 of
         * its file {@code RECORD}, if it has one.
         */
        LIBRARY,
        /** The records of a broadcast variable. */
        BROADCAST,
        /** The lines of the operators, which the records name. */
        LINES
    }

    /** Something that had a certain state when the unit was computed. */
    public record Dependency(Kind kind, String name, String state) {}

    /** Opens the scope of the calling thread. */
    public UnitScope(boolean hasVersion) {
        this.hasVersion = hasVersion;
        CURRENT.set(this);
    }

    /** Returns the scope of the calling thread, if it has one. */
    public static Optional<UnitScope> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Returns whether the user has given a version, which stands for the files and services that the code uses. */
    public boolean hasVersion() {
        return hasVersion;
    }

    public void add(Dependency dependency) {
        dependencies.add(dependency);
    }

    public List<Dependency> dependencies() {
        return dependencies;
    }

    /** Keeps the unit out of the cache. */
    public void doNotStore(Obstacle reason) {
        obstacle = reason;
    }

    public Optional<Obstacle> obstacle() {
        return Optional.ofNullable(obstacle);
    }

    @Override
    public void close() {
        CURRENT.remove();
    }
}
