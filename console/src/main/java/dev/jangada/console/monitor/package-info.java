/**
 * Monitoring for operators: journal events for problems, Prometheus metrics and traces. No job depends on this package.
 */
@NullMarked
package dev.jangada.console.monitor;

import org.jspecify.annotations.NullMarked;
