/** TODO describe this package. */
@NullMarked
package dev.jangada.worker.executor.child;

import org.jspecify.annotations.NullMarked;
