/**
 * Orchestrates a chaos run. The workload, the fault loop and the monitor run concurrently against a
 * {@link dev.jangada.chaos.inject.ChaosTarget} and share a timeline.
 */
@NullMarked
package dev.jangada.chaos.run;

import org.jspecify.annotations.NullMarked;
