/**
 * The checks of {@code jangada doctor}. They change nothing in the cluster. A check passes only on evidence; one that
 * could not be made is reported as skipped, and every failure has a remedy.
 */
@NullMarked
package dev.jangada.cli.doctor;

import org.jspecify.annotations.NullMarked;
