/**
 * Per-record transforms, and the objects that pass between them. The engine and {@code LocalRun} both execute these
 * transforms.
 */
@NullMarked
package dev.jangada.planner.transform;

import org.jspecify.annotations.NullMarked;
