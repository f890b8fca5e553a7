package dev.jangada.simulator;

import dev.jangada.simulator.check.Violation;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Searches for a planted bug with the {@link CommandFuzzer}. */
public final class FuzzerTrial implements Trial.Detector {
    /** Called by reflection. */
    public FuzzerTrial() {}

    @Override
    public String apply(List<Long> seeds, Set<String> except) {
        for (long seed : seeds) {
            Optional<Violation> found = seed == SAVED ? Optional.empty() : CommandFuzzer.run(seed);
            String check = found.map(violation -> violation.check().name()).orElse("");
            if (!check.isEmpty() && !except.contains(check)) {
                return check + " " + seed + " " + found.orElseThrow().getMessage();
            }
        }
        return "";
    }
}
