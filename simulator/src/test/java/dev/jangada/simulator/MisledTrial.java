package dev.jangada.simulator;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs {@link MisledLeader}. */
public final class MisledTrial implements Trial.Look {
    /** Loaded by name. */
    public MisledTrial() {}

    @Override
    public String apply(List<Long> seeds, Set<String> except) {
        for (long seed : seeds) {
            Optional<Violation> found = seed == SAVED ? Optional.empty() : MisledLeader.run(seed);
            String check = found.map(violation -> violation.check().name()).orElse("");
            if (!check.isEmpty() && !except.contains(check)) {
                return check + " " + seed + " " + found.orElseThrow().getMessage();
            }
        }
        return "";
    }
}
