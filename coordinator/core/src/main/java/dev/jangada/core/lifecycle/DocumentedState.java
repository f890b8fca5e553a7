package dev.jangada.core.lifecycle;

/** A lifecycle state with a description. {@code StatesPageTest} generates the reference page from these. */
public interface DocumentedState {
    /** Returns a short description of the state. */
    String description();

    /** Returns whether the state is final. */
    boolean isEnded();
}
