/** TODO describe this package. */
@NullMarked
package dev.jangada.cli.options;

import org.jspecify.annotations.NullMarked;
