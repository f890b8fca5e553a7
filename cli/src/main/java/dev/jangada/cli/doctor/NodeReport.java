package dev.jangada.cli.doctor;

import dev.jangada.protocol.v1.CertificateInfo;
import dev.jangada.protocol.v1.Resources;
import java.util.Optional;

/**
 * What a master or worker has reported about itself.
 *
 * @param name such as {@code master m1}
 * @param clock empty if its version does not report the time
 */
record NodeReport(String name, Resources resources, CertificateInfo certificate, Optional<ClockOffset> clock) {

    /** The bounds on how far a clock is ahead of this host's. They differ because a reading takes time to arrive. */
    record ClockOffset(long minMillis, long maxMillis) {
        /** Compares a reading of another clock, taken between two times of this host's. A reading of 0 is none. */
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
