package dev.jangada.master.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.state.ClusterImage;
import org.junit.jupiter.api.Test;

class StateHashTest {
    /** Each image differs from the first in one value. Together they cover every field of every record. */
    @Test
    void everyFieldOfTheImageChangesTheHash() {
        RecordFiller filler = RecordFiller.changing(-1);
        ClusterImage original = (ClusterImage) filler.fill(ClusterImage.class);
        int changed = 0;
        for (int value = 1; value <= filler.values(); value++) {
            ClusterImage other = (ClusterImage) RecordFiller.changing(value).fill(ClusterImage.class);
            if (!other.equals(original)) {
                changed++;
                assertThat(other.hash())
                        .as("the hash after a change of value %d", value)
                        .isNotEqualTo(original.hash());
            }
        }
        assertThat(changed).as("changed values").isGreaterThan(200);
    }
}
