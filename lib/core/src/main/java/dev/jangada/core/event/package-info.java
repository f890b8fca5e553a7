/** TODO describe this package. */
@NullMarked
package dev.jangada.core.event;

import org.jspecify.annotations.NullMarked;
