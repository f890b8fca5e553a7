/**
 * An embedded cluster: one master and one worker inside the application's JVM, with a temporary directory. Clients
 * reach it over loopback with the same calls as a real cluster.
 *
 * <p>Applications start it with {@code Jangada.embedded()}. Of this package, they use only
 * {@code EmbeddedStartException}.
 */
@NullMarked
package dev.jangada.embedded;

import org.jspecify.annotations.NullMarked;
