/**
 * The abstractions of fault injection: fault kinds, a seeded schedule, and the interface of a target cluster. The
 * implementations are in {@code process}, {@code docker} and {@code testbed}.
 */
@NullMarked
package dev.jangada.chaos.fault;

import org.jspecify.annotations.NullMarked;
