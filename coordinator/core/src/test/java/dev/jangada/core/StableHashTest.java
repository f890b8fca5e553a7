package dev.jangada.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StableHashTest {
    record Before(long count, String name) {}

    record After(long count, Optional<String> added, Before nested, String name) {}

    record Swapped(long other, String name) {}

    sealed interface Shape {}

    record Circle(int size) implements Shape {}

    record Square(int size) implements Shape {}

    /** The expected value is fixed, because a changed hash makes replicas of different releases disagree. */
    @Test
    void hashIsTheSameEverywhere() {
        assertThat(StableHash.of(new Before(1, "a word"))).isEqualTo(-8676937642305322297L);
    }

    @Test
    void addedFieldChangesTheHashOnlyWhenItIsUsed() {
        long before = StableHash.of(new Before(1, "a"));
        assertThat(StableHash.of(new After(1, Optional.empty(), new Before(0, ""), "a")))
                .isEqualTo(before);
        assertThat(StableHash.of(new After(1, Optional.of(""), new Before(0, ""), "a")))
                .isNotEqualTo(before);
    }

    @Test
    void similarValuesDiffer() {
        List<Object> values = List.of(
                new Before(1, ""),
                new Swapped(1, ""),
                new Circle(0),
                new Square(0),
                List.of(),
                List.of(0),
                List.of(0, 0),
                List.of("ab", "c"),
                List.of("a", "bc"),
                "\0\0\0",
                "abcde",
                "abcdf");
        assertThat(values.stream().map(StableHash::of)).doesNotHaveDuplicates();
    }

    @Test
    void mapWithoutAnOrderIsRefused() {
        assertThatThrownBy(() -> StableHash.of(Map.of(1, 2))).isInstanceOf(InvariantViolation.class);
    }
}
