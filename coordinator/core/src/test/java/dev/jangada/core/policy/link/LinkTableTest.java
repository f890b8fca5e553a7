package dev.jangada.core.policy.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.WorkerId;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LinkTableTest {
    private static final WorkerId FROM = new WorkerId("reader");
    private static final Endpoint TO = endpoint(0);

    private final LinkTable table = new LinkTable();

    private static Endpoint endpoint(int number) {
        return new Endpoint(Endpoint.Kind.WORKER, "w" + number, "w" + number + ":7200");
    }

    private static List<Endpoint> endpoints(int count) {
        return IntStream.range(0, count).mapToObj(LinkTableTest::endpoint).toList();
    }

    /** Records a probe for each character: x fails, and o succeeds. Returns whether the link is down afterwards. */
    private boolean isDownAfter(String probes) {
        probes.chars().forEach(probe -> {
            if (probe == 'x') {
                table.probeFailed(FROM, TO, "timed out");
            } else {
                table.probeSucceeded(FROM, TO);
            }
        });
        return !table.failedLinks().isEmpty();
    }

    @Test
    void linkChangesOnlyAfterThreeEqualResultsInARow() {
        assertThat(isDownAfter("xxoxx")).isFalse();
        assertThat(isDownAfter("x")).isTrue();
        assertThat(table.failedLinks()).containsExactly(new FailedLink(FROM, TO, "timed out"));
        assertThat(isDownAfter("ooxoo")).isTrue();
        assertThat(isDownAfter("o")).isFalse();
    }

    @Test
    void failedFetchesNeedOneFailedProbe() {
        IntStream.range(0, 10).forEach(i -> table.fetchFailed(FROM, TO));
        assertThat(table.failedLinks()).isEmpty();
        assertThat(table.nextRound(FROM, endpoints(3), to -> false)).containsExactly(TO);
        assertThat(isDownAfter("x")).isTrue();
    }

    @Test
    void roundsAreFasterOnlyWhileALinkMayBeChanging() {
        long quiet = table.intervalMillis(FROM);
        isDownAfter("x");
        assertThat(table.intervalMillis(FROM)).isLessThan(quiet);
        isDownAfter("xx");
        assertThat(table.intervalMillis(FROM)).isEqualTo(quiet);
        isDownAfter("o");
        assertThat(table.intervalMillis(FROM)).isLessThan(quiet);
    }

    @Test
    void boundedRoundsFindEveryCutAndNoticeItsEnd() {
        List<Endpoint> all = endpoints(100);
        for (boolean isCut : List.of(true, false)) {
            for (int round = 0; round < 30; round++) {
                List<Endpoint> targets = table.nextRound(FROM, all, to -> true);
                assertThat(targets).hasSizeBetween(1, LinkTable.MAX_TARGETS);
                for (Endpoint to : targets) {
                    if (isCut && all.indexOf(to) % 2 == 0) {
                        table.probeFailed(FROM, to, "timed out");
                    } else {
                        table.probeSucceeded(FROM, to);
                    }
                }
            }
            assertThat(table.failedLinks()).hasSize(isCut ? 50 : 0);
        }
    }

    @Test
    void linkIsForgottenWithEitherEnd() {
        isDownAfter("xxx");
        table.retain(Set.of(FROM), Set.of(TO));
        assertThat(table.failedLinks()).hasSize(1);
        table.retain(Set.of(FROM), Set.of(new Endpoint(TO.kind(), TO.id(), "moved:7200")));
        assertThat(table.failedLinks()).isEmpty();
        isDownAfter("xxx");
        table.retain(Set.of(), Set.of(TO));
        assertThat(table.failedLinks()).isEmpty();
    }

    @Test
    void tableIsBounded() {
        for (Endpoint to : endpoints(LinkTable.MAX_LINKS + 5)) {
            table.fetchFailed(FROM, to);
            table.probeFailed(FROM, to, "timed out");
        }
        assertThat(table.failedLinks().size()).isEqualTo(LinkTable.MAX_LINKS);
    }
}
