package dev.jangada.chaos.fault;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * An {@link Injection} that is defined by callbacks.
 *
 * @param description the action and its target
 * @param impact the affected nodes
 * @param healing ends the fault
 * @param reactionCheck implements {@link Injection#checkReaction}
 */
public record ActiveFault(String description, Impact impact, Healing healing, Supplier<Optional<String>> reactionCheck)
        implements Injection {
    /** Ends the fault. */
    @FunctionalInterface
    public interface Healing {
        void run() throws Exception;
    }

    /** Creates a fault that requires no particular reaction from the cluster. */
    public ActiveFault(String description, Impact impact, Healing healing) {
        this(description, impact, healing, Optional::empty);
    }

    /** Returns a copy that requires a particular reaction from the cluster. */
    public ActiveFault withReactionCheck(Supplier<Optional<String>> newJudge) {
        return new ActiveFault(description, impact, healing, newJudge);
    }

    @Override
    public Optional<String> checkReaction() {
        return reactionCheck.get();
    }

    @Override
    public void heal() throws Exception {
        healing.run();
    }
}
