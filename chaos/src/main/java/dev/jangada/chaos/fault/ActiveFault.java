package dev.jangada.chaos.fault;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * A fault under way.
 *
 * @param description what was done to whom
 * @param impact the nodes that it hits
 * @param healing ends it
 * @param reactionCheck says what is wrong with how the cluster has reacted; see {@link Injection#checkReaction}
 */
public record ActiveFault(String description, Impact impact, Healing healing, Supplier<Optional<String>> reactionCheck)
        implements Injection {
    /** Ends the fault. */
    @FunctionalInterface
    public interface Healing {
        void run() throws Exception;
    }

    /** One that only the checks judge. */
    public ActiveFault(String description, Impact impact, Healing healing) {
        this(description, impact, healing, Optional::empty);
    }

    /** The same, and the cluster has to react in a certain way. */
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
