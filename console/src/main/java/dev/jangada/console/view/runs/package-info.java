/**
 * Compares a job with its earlier runs. It reads only the summaries that the masters keep of all jobs, so it has no
 * history of its own.
 */
@NullMarked
package dev.jangada.console.view.runs;

import org.jspecify.annotations.NullMarked;
