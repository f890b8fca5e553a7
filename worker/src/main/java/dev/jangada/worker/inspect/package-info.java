/**
 * Lets users look into a worker: profiles of tasks, thread dumps, and previews of data. No job result depends on this
 * package, and a failure in it never fails an attempt.
 */
@NullMarked
package dev.jangada.worker.inspect;

import org.jspecify.annotations.NullMarked;
