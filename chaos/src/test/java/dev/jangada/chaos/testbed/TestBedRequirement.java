package dev.jangada.chaos.testbed;

import dev.jangada.testsupport.Tool;
import org.junit.jupiter.api.Assumptions;

/** What the tests on the test bed need from their machine. */
final class TestBedRequirement {
    private TestBedRequirement() {}

    /** Fails the test if a program is missing, and skips it if this user may not create namespaces. */
    static void check() {
        Tool.TEST_BED.require();
        TestBed.unavailableReason().ifPresent(Assumptions::abort);
    }
}
