/** TODO describe this package. */
@NullMarked
package dev.jangada.cli.admin;

import org.jspecify.annotations.NullMarked;
