/** Tests of the Python package, with the oldest and the newest versions that it declares. */
@NullMarked
package dev.jangada.integration.python;

import org.jspecify.annotations.NullMarked;
