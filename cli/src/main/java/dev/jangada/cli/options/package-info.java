/** Options that several commands share, and the cluster access that they configure. */
@NullMarked
package dev.jangada.cli.options;

import org.jspecify.annotations.NullMarked;
