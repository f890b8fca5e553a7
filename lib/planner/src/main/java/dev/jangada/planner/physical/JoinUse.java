package dev.jangada.planner.physical;

import dev.jangada.common.ByteSizes;
import dev.jangada.planner.graph.Node;
import dev.jangada.usercode.CallSite;
import java.util.List;
import java.util.Optional;

/**
 * Describes to users how a step performs a join.
 *
 * @param join the join
 * @param callSite the call that defines it
 * @param choice the strategy that was chosen from the size of a side, or empty if the graph decides it
 * @param fixed the strategy if there is no choice
 * @param buildSteps the steps whose results form the hash table of a broadcast join
 */
public record JoinUse(Node join, CallSite callSite, Optional<JoinChoice> choice, Fixed fixed, List<String> buildSteps) {
    /** The strategies that do not depend on sizes, with their reasons. */
    public enum Fixed {
        MERGE("merge join; both sides are already partitioned by key"),
        SORTED_RESULT("shuffle join, because its result must be sorted"),
        WHOLE_GROUPS("shuffle join, because it needs all values of a key together");

        private final String text;

        Fixed(String text) {
            this.text = text;
        }
    }

    /** Describes a join that can be chosen by size. */
    public JoinUse(Node join, CallSite callSite, Optional<JoinChoice> choice, List<String> buildSteps) {
        this(join, callSite, choice, Fixed.SORTED_RESULT, buildSteps);
    }

    /** Describes a join whose strategy follows from the graph. */
    JoinUse(Node join, CallSite callSite, Fixed fixed) {
        this(join, callSite, Optional.empty(), fixed, List.of());
    }

    /** Copies the list. */
    public JoinUse {
        buildSteps = List.copyOf(buildSteps);
    }

    /** Returns the name of the strategy, such as {@code broadcast join}. */
    public String strategy() {
        if (choice.isEmpty()) {
            return fixed == Fixed.MERGE ? "merge join" : "shuffle join";
        }
        return switch (choice.get().strategy()) {
            case BROADCAST -> "broadcast join";
            case FILTERED_SHUFFLE -> "shuffle join with a Bloom filter";
            case SHUFFLE -> "shuffle join";
        };
    }

    /** Returns a sentence with the strategy and its reason, for a job that has measured the side. */
    public String describe() {
        return describe("has");
    }

    /** Like {@link #describe()}, for a preview that knows only the size of the side's input. */
    public String describeEstimate() {
        return describe("is computed from");
    }

    private String describe(String verb) {
        if (choice.isEmpty()) {
            return callSite + ": " + fixed.text + ".";
        }
        JoinChoice chosen = choice.get();
        String side = chosen.side().label();
        String obstacle = switch (chosen.obstacle()) {
            case NONE -> "";
            case SIZE -> ", too much to broadcast";
            case SORTED_RESULT -> ", but the result must be sorted";
            case KIND -> ", but this kind of join cannot broadcast it";
            case OTHER_SIDE_SHUFFLED -> ", but the other side was already partitioned";
            case TASK_FULL -> ", too much beside the earlier joins of the same tasks";
        };
        return callSite + ": " + strategy() + "; the " + side + " side " + verb + " " + ByteSizes.format(chosen.bytes())
                + obstacle + ".";
    }
}
