package dev.jangada.core.policy;

import dev.jangada.core.command.Command;
import dev.jangada.core.state.ClusterState;
import java.util.List;
import java.util.Optional;

/**
 * Proposes to raise the log format once every master supports a newer one.
 *
 * <p>An unreachable master may run an older version, so it blocks the upgrade. The exception is the first leader of a
 * new cluster, which assumes that unreachable masters run its own version. There is no old log to protect, and a master
 * that starts late should not make a new cluster use an old format.
 */
public final class FormatUpgrade {
    /** Represents the format of a master that has not responded recently. */
    public static final int UNHEARD = 0;

    private FormatUpgrade() {}

    /**
     * The newest log format that each master supports.
     *
     * @param own the format of this master
     * @param others the formats of all other masters, including joining and leaving ones, or {@link #UNHEARD}
     */
    public record SupportedFormats(int own, List<Integer> others) {
        public SupportedFormats {
            others = List.copyOf(others);
        }
    }

    /** Returns the command that raises the format, or empty if it cannot be raised now. */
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
