/** The services with which an optional plugin extends the command line and the language packages. */
@NullMarked
package dev.jangada.common.plugin;

import org.jspecify.annotations.NullMarked;
