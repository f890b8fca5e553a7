/** TODO describe this package. */
@NullMarked
package dev.jangada.storage.routing;

import org.jspecify.annotations.NullMarked;
