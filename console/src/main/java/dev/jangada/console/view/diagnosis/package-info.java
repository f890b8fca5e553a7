/**
 * Finds the current problems of the cluster and its jobs, and suggests fixes. The results appear in
 * {@code jangada status}, the console, journal events and metrics.
 */
@NullMarked
package dev.jangada.console.view.diagnosis;

import org.jspecify.annotations.NullMarked;
