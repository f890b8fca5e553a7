/** TODO describe this package. */
@NullMarked
package dev.jangada.worker.executor.process;

import org.jspecify.annotations.NullMarked;
