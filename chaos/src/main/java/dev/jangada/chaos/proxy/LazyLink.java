package dev.jangada.chaos.proxy;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the link of a connection on first use. The lookup is slow, and most connections close before any rule
 * needs it. Thread-safe.
 */
final class LazyLink {
    private final Supplier<Link> search;
    private @Nullable Link link;

    LazyLink(Supplier<Link> search) {
        this.search = search;
    }

    /** The first call may take a second on a machine with many connections. */
    synchronized Link get() {
        if (link == null) {
            link = search.get();
        }
        return link;
    }

    LazyLink reversed() {
        return new LazyLink(() -> get().reversed());
    }
}
