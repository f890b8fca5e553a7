/** TODO describe this package. */
@NullMarked
package dev.jangada.client.internal.shipping;

import org.jspecify.annotations.NullMarked;
