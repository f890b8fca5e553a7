package dev.jangada.examples.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RobotsTest {
    private static final String RULES = """
            # for all
            User-agent: *
            Disallow: /

            User-Agent: other
            User-agent: Jangada   # both
            Disallow: /private
            Allow: /private/but
            Disallow: /*.pdf$
            Disallow:

            user-agent: third
            disallow: /public
            """;

    @ParameterizedTest
    @CsvSource({
        "/, true",
        "/public, true",
        "/private, false",
        "/private/x?y, false",
        "/private/but/this, true",
        "/a/b.pdf, false",
        "/a/b.pdf?page=1, true",
        "/a.pdfs, true"
    })
    void theLongestRuleOfItsOwnGroupDecides(String target, boolean isAllowed) {
        assertThat(Robots.of(RULES, "jangada").allows(target)).isEqualTo(isAllowed);
    }

    @Test
    void unnamedCrawlerGetsTheWildcardRules() {
        assertThat(Robots.of(RULES, "fourth").allows("/public")).isFalse();
        assertThat(Robots.of("User-agent: other\nDisallow: /", "jangada").allows("/"))
                .isTrue();
        assertThat(Robots.of("", "jangada").allows("/x")).isTrue();
    }
}
