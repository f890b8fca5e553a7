/** The tests with real processes that {@code mvn verify} runs. They need only a JDK and a POSIX system. */
@NullMarked
package dev.jangada.integration.smoke;

import org.jspecify.annotations.NullMarked;
