package dev.jangada.planner.graph;

import dev.jangada.api.Secret;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.common.SecretNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The secrets that one call of {@code define} has named. They get their values only after that call, so no value can
 * affect the graph, its hashes or its labels. The thread that calls {@code define} owns the names, and any thread may
 * read a value.
 */
public final class DeclaredSecrets {
    private final SortedSet<String> names = new TreeSet<>();
    private volatile @Nullable Map<String, String> values;

    /**
     * Returns the handle of a secret.
     *
     * @throws JobDefinitionException if the name is invalid, or the job has too many secrets
     */
    public Secret declare(String name) {
        names.add(name);
        Optional<String> reason = SecretNames.rejectionReason(names);
        if (reason.isPresent()) {
            names.remove(name);
            throw new JobDefinitionException(reason.get());
        }
        return new Handle(name);
    }

    /** Returns the names in sorted order. */
    public List<String> names() {
        return List.copyOf(names);
    }

    /**
     * Gives the handles their values.
     *
     * @param remedy what the user should do if a value is missing
     * @throws JobDefinitionException if a value is missing
     */
    public void bind(Map<String, String> given, String remedy) {
        for (String name : names) {
            if (!given.containsKey(name)) {
                throw new JobDefinitionException("the job uses the secret " + name + ", but " + remedy);
            }
        }
        values = given;
    }

    /** Returns whether every handle has its value. That is not so in a client that previews a job with secrets. */
    public boolean areAvailable() {
        return names.isEmpty() || values != null;
    }

    private final class Handle implements Secret {
        private final String name;

        Handle(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public String get() {
            Map<String, String> known = values;
            String value = known == null ? null : known.get(name);
            if (value == null) {
                throw new IllegalStateException("the secret " + name + " has a value only in a task: call get() in a"
                        + " function or an operator, and not in define");
            }
            return value;
        }

        @Override
        public String toString() {
            return "<secret " + name + ">";
        }
    }
}
