/** TODO describe this package. */
@NullMarked
package dev.jangada.master.ratis.transport;

import org.jspecify.annotations.NullMarked;
