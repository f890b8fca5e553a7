/** The command that writes a new project. Its templates are resources of this package. */
@NullMarked
package dev.jangada.cli.init;

import org.jspecify.annotations.NullMarked;
