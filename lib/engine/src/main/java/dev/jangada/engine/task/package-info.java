/** Types that all tasks share: the task environment, shuffle segments, counters and failures. */
@NullMarked
package dev.jangada.engine.task;

import org.jspecify.annotations.NullMarked;
