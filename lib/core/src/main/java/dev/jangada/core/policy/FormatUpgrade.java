package dev.jangada.core.policy;

import dev.jangada.core.command.Command;
import dev.jangada.core.state.ClusterState;
import java.util.List;
import java.util.Optional;

/**
 * Raises the format of the log once every master knows a later one. A master that was not heard may be one of an older
 * version, so nothing is raised without it. Only the first leader of a new cluster takes the founders that it has not
 * heard for what it is itself: no old log is there to protect, and a cluster should not begin with old rules because one
 * founder starts late.
 */
public final class FormatUpgrade {
    /** Stands for the format of a master that was not heard lately. */
    public static final int UNHEARD = 0;

    private FormatUpgrade() {}

    /**
     * The latest log formats that the masters of a group know.
     *
     * @param own this master's
     * @param others of each other master, those included that are about to join or leave, or {@link #UNHEARD}
     */
    public record SupportedFormats(int own, List<Integer> others) {
        public SupportedFormats {
            others = List.copyOf(others);
        }
    }

    /** The format to raise to, if it is time. */
    public static Optional<Command.RaiseFormat> due(ClusterState state, SupportedFormats known) {
        boolean isFounding = state.terms().isEmpty();
        int common = known.own();
        for (int format : known.others()) {
            if (format != UNHEARD) {
                common = Math.min(common, format);
            } else if (!isFounding) {
                return Optional.empty();
            }
        }
        return common > state.format() ? Optional.of(new Command.RaiseFormat(common)) : Optional.empty();
    }
}
