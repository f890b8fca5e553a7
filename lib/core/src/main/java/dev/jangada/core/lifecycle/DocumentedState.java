package dev.jangada.core.lifecycle;

/** A state that says in prose what it means; {@code docs/internals/states.md} is made of these. */
public interface DocumentedState {
    /** One sentence. */
    String description();

    /** Whether nothing leaves this state. */
    boolean isEnded();
}
