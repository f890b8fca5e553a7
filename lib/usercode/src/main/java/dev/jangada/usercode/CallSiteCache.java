package dev.jangada.usercode;

import dev.jangada.api.error.JobDefinitionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the stack walks of one call of {@code define}, which were the largest cost of a short task. A definition
 * must build the same graph every time, so its later calls ask for the same walks in the same order.
 *
 * <p>Use a cache for only one definition class and one set of arguments. Thread-safe.
 */
public final class CallSiteCache {
    private static final ThreadLocal<@Nullable Pass> PASS = new ThreadLocal<>();

    private volatile @Nullable List<Object> recorded;
    private volatile boolean isIrregular;

    /** One call of {@code define}, in one thread. */
    private static final class Pass {
        private final List<Object> walks;
        private final boolean isReplay;
        private int next;
        private boolean hasStrayed;

        Pass(List<Object> walks, boolean isReplay) {
            this.walks = walks;
            this.isReplay = isReplay;
        }

        <T> T walk(Class<T> type, Supplier<T> walk) {
            if (!isReplay) {
                T found = walk.get();
                walks.add(found);
                return found;
            }
            hasStrayed |= next == walks.size() || !type.isInstance(walks.get(next));
            return hasStrayed ? walk.get() : type.cast(walks.get(next++));
        }

        <T> T run(Supplier<T> define) {
            Pass enclosing = PASS.get();
            PASS.set(this);
            try {
                return define.get();
            } finally {
                PASS.set(enclosing);
            }
        }
    }

    /**
     * Calls {@code define}, and returns its result. If it fails or makes other API calls than before, it is called a
     * second time without the cache, so that no graph or message names a wrong line.
     */
    public <T> T define(Supplier<T> define) {
        List<Object> walks = recorded;
        if (isIrregular) {
            return define.get();
        } else if (walks == null) {
            Pass first = new Pass(new ArrayList<>(), false);
            T result = first.run(define);
            recorded = first.walks;
            return result;
        }
        Optional<T> replayed = replay(walks, define);
        if (replayed.isEmpty()) {
            isIrregular = true;
        }
        return replayed.orElseGet(define);
    }

    private static <T> Optional<T> replay(List<Object> walks, Supplier<T> define) {
        Pass pass = new Pass(walks, true);
        try {
            T result = pass.run(define);
            return pass.hasStrayed || pass.next < walks.size() ? Optional.empty() : Optional.of(result);
        } catch (JobDefinitionException e) {
            return Optional.empty();
        }
    }

    /** Returns the result of a stack walk, from the cache if one is in use on this thread. */
    static <T> T walk(Class<T> type, Supplier<T> walk) {
        Pass pass = PASS.get();
        return pass == null ? walk.get() : pass.walk(type, walk);
    }
}
