/**
 * A JUnit extension that runs a cluster of real processes, for testing jobs under faults. A test can inject faults
 * itself or use a seeded schedule.
 */
@NullMarked
package dev.jangada.chaos.junit;

import org.jspecify.annotations.NullMarked;
