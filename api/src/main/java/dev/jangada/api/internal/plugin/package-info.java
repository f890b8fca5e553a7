/** The services with which an optional plugin extends the command line and the language packages. */
@NullMarked
package dev.jangada.api.internal.plugin;

import org.jspecify.annotations.NullMarked;
