package dev.jangada.master.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.WorkerId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlacementScopeTest {
    private final PlacementScope scope = new PlacementScope();

    private List<WorkerId> attach(int count) {
        List<WorkerId> workers =
                IntStream.range(0, count).mapToObj(i -> new WorkerId("w" + i)).toList();
        scope.addAll();
        assertThat(scope.take(workers)).containsExactlyElementsOf(workers);
        assertThat(scope.isEmpty()).isTrue();
        return workers;
    }

    @Test
    void finishedAttemptBringsItsWorkerAndAFewOthersInTurn() {
        List<WorkerId> workers = attach(1_000);
        Set<WorkerId> seen = new HashSet<>();
        for (int round = 0; round < workers.size() / PlacementScope.OTHERS_PER_ROUND; round++) {
            scope.add(workers.get(7));
            Collection<WorkerId> taken = scope.take(workers);
            assertThat(taken).contains(workers.get(7)).hasSizeLessThanOrEqualTo(PlacementScope.OTHERS_PER_ROUND + 1);
            seen.addAll(taken);
        }
        assertThat(seen).hasSameSizeAs(workers);
    }

    @Test
    void smallClusterIsSeenWhole() {
        List<WorkerId> workers = attach(PlacementScope.OTHERS_PER_ROUND);
        scope.add(workers.get(0));
        assertThat(scope.take(workers)).containsExactlyInAnyOrderElementsOf(workers);
    }
}
