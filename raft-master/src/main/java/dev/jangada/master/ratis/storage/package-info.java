/** TODO describe this package. */
@NullMarked
package dev.jangada.master.ratis.storage;

import org.jspecify.annotations.NullMarked;
