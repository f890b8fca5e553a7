/** Writes the records of a task, either to a part of the job's output or to a run file that later steps read. */
@NullMarked
package dev.jangada.engine.sink;

import org.jspecify.annotations.NullMarked;
