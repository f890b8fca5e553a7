/**
 * The checks of {@code jangada doctor}. They do not change the cluster. A check that cannot run is reported as skipped,
 * never as passed, and every failure suggests a fix.
 */
@NullMarked
package dev.jangada.cli.doctor;

import org.jspecify.annotations.NullMarked;
