package dev.jangada.testsupport;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;

/** Says which command runs a test. The name of its class decides, unless it has {@link Slow} or {@link LongForm}. */
public enum Tier {
    /** {@code mvn verify} runs {@code FooTest} and {@code FooSmokeIT}. They need only a JDK and a POSIX system. */
    BUILD,
    /** {@code tests/suite NAME} runs each other {@code FooIT}, and the unit tests with {@link Slow}. */
    SHORT,
    /** {@code tests/suite --long NAME} runs the tests with {@link LongForm}, and those of the other two tiers. */
    LONG;

    static final String SLOW_TAG = "slow";
    static final String LONG_TAG = "long";

    /** The system property that names the tier to run. Without it, as in an IDE, every selected test runs. */
    static final String PROPERTY = "test.tier";

    /** Returns whether the long form is running. A test may then use more seeds or larger inputs. */
    public static boolean isLongForm() {
        return LONG.option().equals(System.getProperty(PROPERTY));
    }

    /**
     * Returns all variants of a case in the long form, and otherwise the one that the hash of its text selects. A test
     * with many cases then still runs each case and each variant, but not each combination.
     */
    public static <T> List<T> variants(String testCase, List<T> all) {
        return isLongForm() ? all : List.of(all.get(new SplittableRandom(testCase.hashCode()).nextInt(all.size())));
    }

    /** Returns whether {@code mvn verify} is running. */
    public static boolean isBuild() {
        return BUILD.option().equals(System.getProperty(PROPERTY));
    }

    /**
     * Returns the tier of a test.
     *
     * @param className the name of its top-level class
     * @param tags the JUnit tags of the test and of its classes
     */
    public static Tier of(String className, Set<String> tags) {
        if (tags.contains(LONG_TAG)) {
            return LONG;
        }
        boolean isIntegration = className.endsWith("IT") && !className.endsWith("SmokeIT");
        return isIntegration || tags.contains(SLOW_TAG) ? SHORT : BUILD;
    }

    /** Returns whether a run of this tier includes the tests of another. */
    boolean includes(Tier other) {
        return this == LONG || this == other;
    }

    /** Returns the value of the system property that selects this tier. */
    String option() {
        return name().toLowerCase(Locale.ROOT);
    }
}
