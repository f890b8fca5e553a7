package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.function.TextSearch;
import dev.jangada.api.text.Utf8;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.testsupport.Slow;
import dev.jangada.testsupport.Tier;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a search that is pushed down into the reader gives the same lines and counters as a filter on each line.
 */
class TextSearchJobTest {

    @TempDir
    private Path work;

    private static JobDefinition search(String wanted) {
        return job -> job.read(Text.utf8()).filter(TextSearch.of(wanted)).writeText();
    }

    private static JobDefinition lookAtEach(String wanted) {
        Utf8 text = Utf8.of(wanted);
        return job ->
                job.read(Text.utf8()).filter(line -> line.indexOf(text) >= 0).writeText();
    }

    private static boolean isSearched(JobDefinition definition) {
        return PhysicalStep.of(definition, Arguments.none())
                .branches()
                .get(0)
                .search()
                .isPresent();
    }

    private void assertSame(String wanted, InMemoryStorage storage, long splitBytes) throws Exception {
        storage.parts().clear();
        var expectedCounters = new LocalJob(lookAtEach(wanted), storage, work)
                .splitBytes(splitBytes)
                .run();
        String expected = storage.output();
        storage.parts().clear();
        var counters = new LocalJob(search(wanted), storage, work)
                .splitBytes(splitBytes)
                .run();
        assertThat(storage.output()).as("splits of %d", splitBytes).isEqualTo(expected);
        assertThat(counters).as("counters of splits of %d", splitBytes).isEqualTo(expectedCounters);
    }

    @Test
    @Slow
    void theSameLinesAndCountersForEveryCut() throws Exception {
        long seed = 20261217;
        System.out.println("TextSearchJobTest seed " + seed);
        Random random = new Random(seed);
        int rounds = Tier.isLongForm() ? 300 : 100;
        for (int round = 0; round < rounds; round++) {
            StringBuilder text = new StringBuilder();
            for (int i = random.nextInt(60); i > 0; i--) {
                text.append("ab\nab\n ".charAt(random.nextInt(7)));
            }
            InMemoryStorage storage = new InMemoryStorage()
                    .with("f", text.toString())
                    .with("g", "xab")
                    .readingAtMost(1 + random.nextInt(30));
            String wanted = "abab ".substring(random.nextInt(3), 3 + random.nextInt(3));
            for (long splitBytes = 1; splitBytes < 30; splitBytes += 1 + random.nextInt(5)) {
                assertSame(wanted, storage, splitBytes);
            }
        }
    }

    @Test
    void textsAreFoundAcrossBlocks() throws Exception {
        Random random = new Random(3);
        StringBuilder text = new StringBuilder();
        while (text.length() < 1_500_000) {
            text.append("-".repeat(random.nextInt(3000)));
            text.append(random.nextInt(9) == 0 ? "needle" : "needl").append(random.nextBoolean() ? "\n" : " ");
        }
        InMemoryStorage storage = new InMemoryStorage().with("f", text.toString());
        assertSame("needle", storage, 400_001);
        assertThat(storage.output()).isNotEmpty();
    }

    @Test
    void onlyALeadingSearchForTextWithinALineIsPushedDown() {
        assertThat(isSearched(search("a"))).isTrue();
        assertThat(isSearched(search(""))).isFalse();
        assertThat(isSearched(search("a\nb"))).isFalse();
        assertThat(isSearched(job ->
                        job.read(Text.numberedUtf8()).filter(TextSearch.of("a")).writeText()))
                .isFalse();
        assertThat(isSearched(job -> job.read(Text.utf8())
                        .filter(line -> line.length() > 1)
                        .filter(TextSearch.of("a"))
                        .writeText()))
                .isFalse();
    }
}
