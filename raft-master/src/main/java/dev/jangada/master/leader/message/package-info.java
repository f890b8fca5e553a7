/** TODO describe this package. */
@NullMarked
package dev.jangada.master.leader.message;

import org.jspecify.annotations.NullMarked;
