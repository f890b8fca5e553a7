package dev.jangada.chaos.proxy;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The current rule of each link. A link without a rule forwards normally. Thread-safe. */
final class LinkRules {
    private final Map<Link, LinkRule> rules = new ConcurrentHashMap<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    LinkRule of(LazyLink link) {
        return isEmpty() ? LinkRule.PASS : rules.getOrDefault(link.get(), LinkRule.PASS);
    }

    boolean isEmpty() {
        return rules.isEmpty();
    }

    void set(Map<Link, LinkRule> changes) {
        changes.forEach((link, rule) -> {
            if (rule.equals(LinkRule.PASS)) {
                rules.remove(link);
            } else {
                rules.put(link, rule);
            }
        });
        listeners.forEach(Runnable::run);
    }

    void clear() {
        rules.clear();
        listeners.forEach(Runnable::run);
    }

    /** Adds a listener, which is called after each change on the thread that made it. */
    void listen(Runnable listener) {
        listeners.add(listener);
    }
}
