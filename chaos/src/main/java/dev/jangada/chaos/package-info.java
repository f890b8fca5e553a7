/**
 * Fault injection for real clusters: the {@code jangada chaos} command, a JUnit extension and a multi-host test bed. No
 * production code depends on this module.
 */
@NullMarked
package dev.jangada.chaos;

import org.jspecify.annotations.NullMarked;
