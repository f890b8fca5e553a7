package dev.jangada.master.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class CatchUpTest {
    private final CatchUp catchUp = new CatchUp();

    @Test
    void restartedFollowerMustApplyAllThatItMissed() {
        assertThat(catchUp.isDone(OptionalLong.empty(), 100)).isFalse();
        assertThat(catchUp.isDone(OptionalLong.of(150), 100)).isFalse();
        assertThat(catchUp.isDone(OptionalLong.of(160), 149)).isFalse();
        assertThat(catchUp.isDone(OptionalLong.of(170), 150)).isTrue();
    }

    @Test
    void followerThatFallsFarBehindIsNoLongerCaughtUp() {
        assertThat(catchUp.isDone(OptionalLong.of(100), 100)).isTrue();
        assertThat(catchUp.isDone(OptionalLong.of(5_000), 200)).isFalse();
    }
}
