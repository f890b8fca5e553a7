package dev.jangada.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectBackoffTest {
    private final ConnectBackoff backoff = new ConnectBackoff();

    private List<Integer> fail(String address, int times) {
        List<Integer> factors = new ArrayList<>();
        while (factors.size() < times) {
            factors.add(backoff.factor(address));
            backoff.expired(address);
        }
        return factors;
    }

    @Test
    void factorGrowsButMostTriesStayShort() {
        List<Integer> factors = fail("a", 1_000);

        assertThat(factors).startsWith(1, 1, 2, 1, 1, 2, 4, 1, 1, 2, 1, 1, 2, 4, 8, 1);
        assertThat(factors).contains(64).allMatch(factor -> factor <= 64);
        assertThat(factors).filteredOn(factor -> factor == 1).hasSizeGreaterThanOrEqualTo(500);
        assertThat(backoff.factor("b")).isOne();
    }

    @Test
    void addressKeepsItsFactorOnlyWhileItIsSlow() {
        fail("a", 6);

        backoff.opened("a", Duration.ofSeconds(7));
        assertThat(backoff.factor("a")).isEqualTo(4);
        backoff.opened("a", Duration.ofMillis(5));
        assertThat(backoff.factor("a")).isOne();
    }

    @Test
    void oldestAddressesAreForgotten() {
        fail("a", 2);
        for (int other = 0; other < 5_000; other++) {
            backoff.expired("b" + other);
        }
        assertThat(backoff.factor("a")).isOne();
    }
}
