/**
 * The logical plan: the nodes that a job definition creates, its sources and sinks, and its broadcast variables.
 *
 * <p>Nodes are compared by identity and numbered in definition order, so the inputs of a node always have lower numbers
 * than the node. The division into steps belongs in {@code planner.physical}.
 */
@NullMarked
package dev.jangada.planner.graph;

import org.jspecify.annotations.NullMarked;
