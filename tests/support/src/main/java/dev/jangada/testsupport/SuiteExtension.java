package dev.jangada.testsupport;

import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Applies {@link Timeouts} to every test, and fails a test class that leaves a process behind. JUnit finds this
 * extension on the class path, and calls it after all other extensions have cleaned up.
 */
public final class SuiteExtension implements AfterAllCallback {
    private static final String TEST_LIMIT = "junit.jupiter.execution.timeout.default";

    static {
        Awaitility.setDefaultTimeout(Timeouts.SHORT);
        // The limit for a whole test is longer than any one wait, so that the wait fails first and says what it missed.
        String limit = System.getProperty("test.timeout", "");
        System.setProperty(
                TEST_LIMIT, limit.isBlank() ? Timeouts.LONG.multipliedBy(4).toSeconds() + " s" : limit);
        TestProcesses.killAllAtExit();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        boolean isNested =
                context.getParent().flatMap(ExtensionContext::getTestClass).isPresent();
        if (isNested) {
            return;
        }
        List<String> killed = TestProcesses.killSurvivors(Timeouts.MEDIUM);
        if (!killed.isEmpty()) {
            throw new AssertionError(context.getRequiredTestClass().getName()
                    + " left processes behind, which have now been killed. Stop them in the test, also when"
                    + " it fails:\n  "
                    + String.join("\n  ", killed));
        }
    }
}
