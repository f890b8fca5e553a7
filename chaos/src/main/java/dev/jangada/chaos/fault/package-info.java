/**
 * The vocabulary of fault injection: kinds and variants of faults, their impact, and a seeded schedule. The faults
 * themselves are in {@code inject}.
 */
@NullMarked
package dev.jangada.chaos.fault;

import org.jspecify.annotations.NullMarked;
