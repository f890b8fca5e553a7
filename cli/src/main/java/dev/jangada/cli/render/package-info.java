/** TODO describe this package. */
@NullMarked
package dev.jangada.cli.render;

import org.jspecify.annotations.NullMarked;
