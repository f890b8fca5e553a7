/**
 * Draws the graph of a job as SVG or Mermaid, for the console, reports and {@code jangada plan}. The Eclipse Layout
 * Kernel computes the positions. It is an optional dependency, which only this package uses.
 */
@NullMarked
package dev.jangada.console.graph;

import org.jspecify.annotations.NullMarked;
