package dev.jangada.testsupport;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Keeps the tests of the tier and the suites that the build has asked for. JUnit finds this filter on the class path.
 *
 * <p>The system property {@code test.tier} is {@code build}, {@code short} or {@code long}. If it is missing or {@code
 * any}, all tests are kept. The property {@code test.suites} has names and commas, or is empty for all suites.
 */
public final class TestSelection implements PostDiscoveryFilter {
    private final Optional<Tier> tier;
    private final List<Suite> suites;

    /** Reads the selection from the system properties. */
    public TestSelection() {
        this(System.getProperty(Tier.PROPERTY, "any"), System.getProperty("test.suites", ""));
    }

    TestSelection(String tier, String suites) {
        this.tier = Stream.of(Tier.values())
                .filter(each -> each.option().equals(tier))
                .findFirst();
        if (this.tier.isEmpty() && !tier.equals("any")) {
            throw new IllegalArgumentException("there is no tier '" + tier + "': use build, short, long or any");
        }
        this.suites = suites.isBlank()
                ? Suite.all()
                : Stream.of(suites.split(",")).map(Suite::named).toList();
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        Set<String> tags = test.getTags().stream().map(TestTag::getName).collect(Collectors.toSet());
        return FilterResult.includedIf(
                topLevelClass(test).map(name -> includes(name, tags)).orElse(true));
    }

    /** A test outside all suites is kept, so that a mistake in the list of suites loses no test. */
    boolean includes(String className, Set<String> tags) {
        return tier.isEmpty()
                || (tier.get().includes(Tier.of(className, tags))
                        && Suite.of(className).map(suites::contains).orElse(true));
    }

    /** Returns the class that the build runs. An inherited or nested test is declared in another. */
    private static Optional<String> topLevelClass(TestDescriptor test) {
        return test.getParent()
                .flatMap(TestSelection::topLevelClass)
                .or(() -> test.getSource()
                        .filter(ClassSource.class::isInstance)
                        .map(source -> ((ClassSource) source).getClassName()));
    }
}
