/**
 * Small types about attempts that the other worker packages share: names, outcomes, cancellation and the event
 * listener. This package depends on no other worker package.
 */
@NullMarked
package dev.jangada.worker.attempt;

import org.jspecify.annotations.NullMarked;
