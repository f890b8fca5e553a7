package dev.jangada.testsupport;

import dev.jangada.testsupport.TestResult.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Appends each {@link TestResult} to a file in the directory that the system property {@code test.results} names. JUnit
 * finds this listener on the class path. The lock of this object guards its state.
 */
public final class ResultRecorder implements TestExecutionListener {
    private final String directory = System.getProperty("test.results", "");
    private final Map<TestIdentifier, Long> startNanos = new HashMap<>();
    private @Nullable TestPlan plan;

    @Override
    public synchronized void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        startNanos.put(test, System.nanoTime());
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        record(test, Outcome.SKIPPED, reason);
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        String message = result.getThrowable().map(Throwable::getMessage).orElse("");
        Outcome outcome = switch (result.getStatus()) {
            case SUCCESSFUL -> Outcome.PASSED;
            case ABORTED -> Outcome.SKIPPED;
            case FAILED -> Outcome.FAILED;
        };
        record(test, outcome, message);
    }

    private void record(TestIdentifier test, Outcome outcome, String reason) {
        Long start = startNanos.remove(test);
        Optional<TestIdentifier> top = topLevelClass(test);
        if (directory.isEmpty() || top.isEmpty()) {
            return;
        }
        boolean isClass = top.get().equals(test);
        if (!isClass && !test.isTest() && outcome == Outcome.PASSED) {
            return;
        }
        String name = test.getSource().orElse(null) instanceof MethodSource method
                ? method.getMethodName()
                : test.getLegacyReportingName();
        TestResult result = new TestResult(
                outcome,
                ((ClassSource) top.get().getSource().orElseThrow()).getClassName(),
                isClass ? "" : name,
                Duration.ofNanos(start == null ? 0 : System.nanoTime() - start),
                Path.of("").toAbsolutePath(),
                reason);
        append(result);
    }

    private void append(TestResult result) {
        // An interrupted thread cannot write to a channel, and a test may end with that status.
        boolean wasInterrupted = Thread.interrupted();
        Path file = Path.of(directory, ProcessHandle.current().pid() + ".tsv");
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, result.line() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private Optional<TestIdentifier> topLevelClass(TestIdentifier test) {
        return Optional.ofNullable(plan)
                .flatMap(known -> known.getParent(test))
                .flatMap(this::topLevelClass)
                .or(() -> Optional.of(test).filter(each -> each.getSource().orElse(null) instanceof ClassSource));
    }
}
