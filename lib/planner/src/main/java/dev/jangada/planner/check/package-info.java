/**
 * The checks for mistakes that would give a wrong result without an exception. Each has a name in {@link
 * dev.jangada.api.annotation.Check}, and passes whatever it cannot examine. Logging, caching and counting are no
 * mistakes.
 *
 * <p>The checks in this package observe a job's objects, and call copies of its functions. The subpackages read
 * bytecode.
 */
@NullMarked
package dev.jangada.planner.check;

import org.jspecify.annotations.NullMarked;
