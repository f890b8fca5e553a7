package dev.jangada.planner.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.usercode.CallSite;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CallSiteTest {
    @Test
    void statedCodeNestsWithAPlaceInEitherOrder() {
        CallSite expected = new CallSite("map", "job.py:3", Optional.empty(), "ab", Set.of());

        assertThat(CallSite.withCode("ab", () -> CallSite.as("map", "job.py:3", CallSite::current)))
                .isEqualTo(expected);
        assertThat(CallSite.as("map", "job.py:3", () -> CallSite.withCode("ab", CallSite::current)))
                .isEqualTo(expected);
    }

    @Test
    void innermostCodeCountsUntilItsCallsEnd() {
        String codes = CallSite.withCode(
                "outer",
                () -> CallSite.withCode("inner", CallSite::current).code() + " "
                        + CallSite.current().code());

        assertThat(codes).isEqualTo("inner outer");
        assertThat(CallSite.current().code()).isEmpty();
    }
}
