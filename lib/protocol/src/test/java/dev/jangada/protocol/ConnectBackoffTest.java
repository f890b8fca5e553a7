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
            factors.add(backoff.next(address).factor());
            backoff.expired(backoff.next(address));
        }
        return factors;
    }

    @Test
    void factorGrowsButMostTriesStayShort() {
        List<Integer> factors = fail("a", 1_000);

        assertThat(factors).startsWith(1, 1, 2, 1, 1, 2, 4, 1, 1, 2, 1, 1, 2, 4, 8, 1);
        assertThat(factors).contains(64).allMatch(factor -> factor <= 64);
        assertThat(factors).filteredOn(factor -> factor == 1).hasSizeGreaterThanOrEqualTo(500);
        assertThat(backoff.next("b").factor()).isOne();
    }

    @Test
    void addressKeepsItsFactorOnlyWhileItIsSlow() {
        fail("a", 6);

        backoff.succeeded(backoff.next("a"), Duration.ofSeconds(7));
        assertThat(backoff.next("a").factor()).isEqualTo(4);
        backoff.succeeded(backoff.next("a"), Duration.ofMillis(5));
        assertThat(backoff.next("a").factor()).isOne();
    }

    @Test
    void connectionsThatExpireTogetherTakeOneStep() {
        ConnectBackoff.Turn turn = backoff.next("a");
        for (int connections = 0; connections < 30; connections++) {
            backoff.expired(turn);
        }
        assertThat(backoff.next("a").step()).isEqualTo(2);
    }

    @Test
    void oldestAddressesAreForgotten() {
        fail("a", 2);
        for (int other = 0; other < 5_000; other++) {
            backoff.expired(backoff.next("b" + other));
        }
        assertThat(backoff.next("a").factor()).isOne();
    }
}
