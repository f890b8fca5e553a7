/**
 * The HTTP port of a master: the web console, the JSON API under {@code /v1}, Prometheus metrics at {@code /metrics},
 * and the probes {@code /livez} and {@code /readyz}.
 *
 * <p>This package makes no decisions. A follower forwards API requests to the leader. If there is no leader, it serves
 * reads from its own state and marks them as stale.
 */
@NullMarked
package dev.jangada.console.http;

import org.jspecify.annotations.NullMarked;
