package dev.jangada.core.lifecycle;

/** Receives every lifecycle transition. Tests use it to measure coverage. It must not change the state. */
@FunctionalInterface
public interface TransitionListener {
    /** Ignores all transitions. */
    TransitionListener NONE = edge -> {};

    /** Called when a transition is taken. */
    void onTransition(Transitions.Edge<?> edge);
}
