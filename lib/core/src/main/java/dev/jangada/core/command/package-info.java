/** TODO describe this package. */
@NullMarked
package dev.jangada.core.command;

import org.jspecify.annotations.NullMarked;
