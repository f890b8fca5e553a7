package dev.jangada.master.view;

import dev.jangada.core.state.ClusterState;
import dev.jangada.core.value.TermRecord;
import dev.jangada.protocol.v1.FailoverInfo;
import java.util.Optional;

/** Converts the most recent leader change to its API message. */
public final class FailoverView {
    private FailoverView() {}

    /** Returns the most recent leader change, or empty if the cluster has had only one leader term. */
    public static Optional<FailoverInfo> last(ClusterState state) {
        TermRecord before = null;
        TermRecord last = null;
        for (TermRecord term : state.terms()) {
            before = last;
            last = term;
        }
        if (last == null || before == null) {
            return Optional.empty();
        }
        return Optional.of(FailoverInfo.newBuilder()
                .setTerm(last.term())
                .setLeaderId(last.leader())
                .setPreviousLeaderId(before.leader())
                .setAtMillis(last.timeMillis())
                .setOutageMillis(last.outageMillis())
                .setFirstAssignmentMillis(
                        last.firstAssignedMillis() == 0
                                ? 0
                                : Math.max(1, last.firstAssignedMillis() - last.timeMillis()))
                .build());
    }
}
