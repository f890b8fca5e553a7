package dev.jangada.cli.doctor;

import dev.jangada.protocol.v1.CertificateInfo;
import dev.jangada.protocol.v1.Resources;
import java.util.Optional;

/**
 * The resources, certificate and clock that a master or worker reported about itself.
 *
 * @param name such as {@code master m1}
 * @param clock empty if the node's version does not report the time
 */
record NodeReport(String name, Resources resources, CertificateInfo certificate, Optional<ClockOffset> clock) {

    /** Bounds on how far a clock is ahead of this host's clock. The range reflects the delay of the reading. */
    record ClockOffset(long minMillis, long maxMillis) {
        /** Computes the offset of a remote reading taken between two local times. Returns empty for a reading of 0. */
        static Optional<ClockOffset> of(long readingMillis, long earliestMillis, long latestMillis) {
            return readingMillis == 0
                    ? Optional.empty()
                    : Optional.of(new ClockOffset(readingMillis - latestMillis, readingMillis - earliestMillis));
        }

        long middleMillis() {
            return (minMillis + maxMillis) / 2;
        }
    }
}
