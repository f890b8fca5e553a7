/** Watches a cluster for its operators: conditions for the journal, metrics and traces. No job depends on any of it. */
@NullMarked
package dev.jangada.master.monitor;

import org.jspecify.annotations.NullMarked;
