package dev.jangada.console.view.diagnosis;

import dev.jangada.console.view.Phrases;
import dev.jangada.console.view.Problems;
import dev.jangada.core.command.EventKind;
import dev.jangada.master.replication.NodeClocks;
import dev.jangada.protocol.v1.Problem;
import java.util.List;
import java.util.Map;

/** Reports the masters and workers whose clocks disagree with the majority. */
final class ClockProblems {

    private ClockProblems() {}

    /** {@code errors} has the milliseconds by which each node is ahead of the median, by event subject. */
    static List<Problem> all(Map<String, Long> errors) {
        List<String> wrong = errors.keySet().stream()
                .filter(node -> Math.abs(errors.getOrDefault(node, 0L)) > NodeClocks.TOLERANCE_MILLIS)
                .toList();
        int agreeing = errors.size() - wrong.size();
        String others =
                " the clock" + (agreeing == 1 ? "" : "s") + " of " + agreeing + " of the " + errors.size() + " nodes"
                        + (2 * agreeing > errors.size() ? "." : ". No majority agrees, so either side may be wrong.");
        return wrong.stream()
                .map(node -> {
                    long error = errors.getOrDefault(node, 0L);
                    return Problems.of(
                            EventKind.CLOCK_WRONG,
                            node,
                            "The clock of " + node.replace('/', ' ') + " is " + Phrases.duration(Math.abs(error))
                                    + (error > 0 ? " ahead of" : " behind") + others,
                            "Deadlines, holds and retention are not affected, but certificates and S3 need the right"
                                    + " time. On its host, run:",
                            "timedatectl set-ntp true");
                })
                .toList();
    }
}
