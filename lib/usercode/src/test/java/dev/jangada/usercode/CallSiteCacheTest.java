package dev.jangada.usercode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.error.JobDefinitionException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallSiteCacheTest {
    private final CallSiteCache cache = new CallSiteCache();
    private int walks;

    private List<String> calls(String... lines) {
        return Stream.of(lines)
                .map(line -> CallSiteCache.walk(String.class, () -> {
                    walks++;
                    return line;
                }))
                .toList();
    }

    @Test
    void onlyTheFirstCallWalksTheStack() {
        cache.define(() -> calls("a", "b"));

        assertThat(cache.define(() -> calls("a", "b"))).containsExactly("a", "b");
        assertThat(walks).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"b", "c a b"})
    void definitionWithOtherCallsGetsItsOwnLines(String lines) {
        cache.define(() -> calls("a", "b"));

        assertThat(cache.define(() -> calls(lines.split(" ", -1)))).containsExactly(lines.split(" ", -1));
    }

    @Test
    void failureNamesItsOwnLine() {
        cache.define(() -> calls("a"));

        assertThatThrownBy(() -> cache.define(() -> {
                    throw new JobDefinitionException(calls("b").get(0));
                }))
                .hasMessage("b");
    }

    @Test
    void statedCodeIsNotCached() {
        cache.define(() -> CallSite.withCode("old", CallSite::current));

        assertThat(cache.define(() -> CallSite.withCode("new", CallSite::current))
                        .code())
                .isEqualTo("new");
    }
}
