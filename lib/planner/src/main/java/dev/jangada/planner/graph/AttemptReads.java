package dev.jangada.planner.graph;

import dev.jangada.planner.graph.UnitScope.Dependency;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the files that the functions of one attempt have read by themselves, so that a resume can compare them.
 * Owned by the attempt's thread.
 */
public final class AttemptReads implements AutoCloseable {
    /** An attempt with a cache may combine the files of many processes. */
    private static final int MAX_FILES = 2_000;

    private static final ThreadLocal<@Nullable AttemptReads> CURRENT = new ThreadLocal<>();

    private final Set<Dependency> files = new LinkedHashSet<>();
    private @Nullable String doubt;

    /** Opens the collection of the calling thread. */
    public AttemptReads() {
        CURRENT.set(this);
    }

    /** Returns the collection of the calling thread, if it has one. */
    public static Optional<AttemptReads> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Adds a dependency if it is a file. */
    public void add(Dependency dependency) {
        if (dependency.kind() != UnitScope.Kind.FILE) {
            return;
        }
        if (files.size() < MAX_FILES) {
            files.add(dependency);
        } else if (!files.contains(dependency)) {
            addDoubt("a task reads more than " + MAX_FILES + " files");
        }
    }

    /** Notes, as a clause, why the functions may have read further files. */
    public void addDoubt(String clause) {
        doubt = clause;
    }

    public Set<Dependency> files() {
        return files;
    }

    public Optional<String> doubt() {
        return Optional.ofNullable(doubt);
    }

    @Override
    public void close() {
        CURRENT.remove();
    }
}
