/**
 * A chaos target that runs in Docker containers. The Docker API kills, pauses, throttles and disconnects containers,
 * and iptables cuts the links between them. It requires Linux and Docker, and root for iptables.
 */
@NullMarked
package dev.jangada.chaos.docker;

import org.jspecify.annotations.NullMarked;
