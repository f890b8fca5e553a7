/** TODO describe this package. */
@NullMarked
package dev.jangada.client.address;

import org.jspecify.annotations.NullMarked;
