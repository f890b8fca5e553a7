/** What the leader knows about the network: the links that have failed, and the speed of each worker's link. */
@NullMarked
package dev.jangada.core.policy.link;

import org.jspecify.annotations.NullMarked;
