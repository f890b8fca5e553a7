package dev.jangada.master.view;

import dev.jangada.core.cluster.TermRecord;
import dev.jangada.core.state.ClusterState;
import dev.jangada.protocol.v1.FailoverInfo;
import java.util.List;
import java.util.Optional;

/** Converts the most recent leader change to its API message. */
public final class FailoverView {
    private FailoverView() {}

    /** Returns the most recent leader change, or empty if the cluster has had only one leader term. */
    public static Optional<FailoverInfo> last(ClusterState state) {
        List<TermRecord> terms = List.copyOf(state.terms());
        if (terms.size() < 2) {
            return Optional.empty();
        }
        TermRecord last = terms.get(terms.size() - 1);
        return Optional.of(FailoverInfo.newBuilder()
                .setTerm(last.term())
                .setLeaderId(last.leader())
                .setPreviousLeaderId(terms.get(terms.size() - 2).leader())
                .setAtMillis(last.timeMillis())
                .setOutageMillis(last.outageMillis())
                .setFirstAssignmentMillis(
                        last.firstAssignedMillis() == 0
                                ? 0
                                : Math.max(1, last.firstAssignedMillis() - last.timeMillis()))
                .build());
    }
}
