/** The services through which the command line and the language packages find this plugin. */
@NullMarked
package dev.jangada.sql.plugin;

import org.jspecify.annotations.NullMarked;
