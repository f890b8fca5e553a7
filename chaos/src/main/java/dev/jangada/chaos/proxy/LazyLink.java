package dev.jangada.chaos.proxy;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the link of a connection when it is first needed, and remembers it: most connections end before any rule asks. Thread-safe. */
final class LazyLink {
    private final Supplier<Link> search;
    private @Nullable Link link;

    LazyLink(Supplier<Link> search) {
        this.search = search;
    }

    /** May take a second the first time, on a machine with many connections. */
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
