package dev.jangada.core.lifecycle;

/** Receives every transition that is taken. For tests that count what they reach; it must not change anything. */
@FunctionalInterface
public interface TransitionListener {
    /** Watches nothing. */
    TransitionListener NONE = edge -> {};

    /** {@code edge} was taken. */
    void onTransition(Transitions.Edge<?> edge);
}
