package dev.jangada.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.simulator.schedule.Schedule;
import dev.jangada.simulator.schedule.ScheduleFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Runs the saved schedules of past failures. {@code jangada chaos sim --save} writes such files. */
class RegressionSimTest {
    private static final Path REGRESSIONS = Path.of("src/test/resources/regressions");

    @TestFactory
    List<DynamicTest> savedSchedulesHold() {
        List<DynamicTest> tests = new ArrayList<>();
        saved().forEach((name, schedule) -> tests.add(DynamicTest.dynamicTest(
                name, () -> assertThat(Simulation.run(schedule).violation()).isEmpty())));
        assertThat(tests).isNotEmpty();
        return tests;
    }

    /** Returns the saved schedules by file name. */
    static Map<String, Schedule> saved() {
        Map<String, Schedule> saved = new TreeMap<>();
        try (Stream<Path> files = Files.list(REGRESSIONS)) {
            for (Path file : files.toList()) {
                saved.put(file.getFileName().toString(), ScheduleFormat.read(Files.readString(file)));
            }
            return saved;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
