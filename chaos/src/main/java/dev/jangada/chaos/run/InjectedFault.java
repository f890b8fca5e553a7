package dev.jangada.chaos.run;

import dev.jangada.chaos.check.FaultCost;
import dev.jangada.chaos.fault.Variant;
import java.time.Duration;

/**
 * A fault that a run has injected, and its effects until the cluster had recovered.
 *
 * @param variant its kind and variant
 * @param description what was broken
 * @param hasHit whether it met any work. A fault that hit nothing proves nothing, so it is not counted
 * @param cost the fences and the repeated work
 * @param delay the longest time in which a job finished no task
 * @param wasOverloaded whether the machine was overloaded meanwhile, so that the delay says little about the fault
 */
public record InjectedFault(
        Variant variant, String description, boolean hasHit, FaultCost cost, Duration delay, boolean wasOverloaded) {}
