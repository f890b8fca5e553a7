/**
 * The extension point for operators that plan their own steps while the job runs, such as a query engine.
 *
 * <p>The graph of a job stays fixed: such an operator is one node, as a loop is. This package depends only on the API.
 */
@NullMarked
package dev.jangada.planner.staged;

import org.jspecify.annotations.NullMarked;
