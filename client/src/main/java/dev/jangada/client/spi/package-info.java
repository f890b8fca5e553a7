/** Service provider interfaces through which other modules extend the client. Applications do not use this package. */
@NullMarked
package dev.jangada.client.spi;

import org.jspecify.annotations.NullMarked;
