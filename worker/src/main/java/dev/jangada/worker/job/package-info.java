/** TODO describe this package. */
@NullMarked
package dev.jangada.worker.job;

import org.jspecify.annotations.NullMarked;
