package dev.jangada.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobDefinition;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GraphSignatureTest {
    private static final class Before {
        enum Size {
            SMALL,
            LARGE
        }

        record Item(Size size) {}
    }

    private static final class After {
        enum Size {
            LARGE,
            SMALL
        }

        record Item(Size size) {}
    }

    private static Optional<String> difference(JobDefinition before, JobDefinition after) {
        return GraphSignature.difference(
                JobGraph.of(after, Arguments.none()), GraphSignature.of(JobGraph.of(before, Arguments.none())));
    }

    @Test
    void functionsMayChange() {
        assertThat(difference(
                        job -> job.readText().map(line -> 1L).count().writeText(),
                        job -> job.readText().map(line -> 2L).count().writeText()))
                .isEmpty();
    }

    @Test
    void newOperatorIsNamed() {
        assertThat(difference(
                                job -> job.readText().count().writeText(),
                                job -> job.readText()
                                        .filter(line -> true)
                                        .count()
                                        .writeText())
                        .orElseThrow())
                .contains("the operator ");
    }

    @Test
    void reorderedEnumInASortedRecordDiffers() {
        assertThat(difference(
                        job -> job.readTsv(Before.Item.class)
                                .orderBy(by -> by.asc(item -> 1))
                                .discard(),
                        job -> job.readTsv(After.Item.class)
                                .orderBy(by -> by.asc(item -> 1))
                                .discard()))
                .isPresent();
    }

    @Test
    void sortDirectionDiffers() {
        assertThat(difference(
                        job -> job.readText().orderBy(by -> by.asc(line -> 1)).writeText(),
                        job -> job.readText().orderBy(by -> by.desc(line -> 1)).writeText()))
                .isPresent();
    }

    @Test
    void partitioningDiffers() {
        assertThat(difference(
                        job -> job.readText().count().reduce(Long::sum).writeText(),
                        job -> job.readText()
                                .count()
                                .partitionBy((key, count) -> 0)
                                .reduce(Long::sum)
                                .writeText()))
                .isPresent();
    }
}
