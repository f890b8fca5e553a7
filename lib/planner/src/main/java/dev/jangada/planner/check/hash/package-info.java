/** Detects which functions of a job have changed, by hashing their bytecode. It runs no user code. */
@NullMarked
package dev.jangada.planner.check.hash;

import org.jspecify.annotations.NullMarked;
