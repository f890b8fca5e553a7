package dev.jangada.chaos.proxy;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The current rule of each link. A link without a rule forwards normally. Thread-safe. */
final class LinkRules {
    private final Map<Link, LinkRule> rules = new ConcurrentHashMap<>();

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
    }

    void clear() {
        rules.clear();
    }
}
