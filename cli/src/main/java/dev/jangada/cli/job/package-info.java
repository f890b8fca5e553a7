/** TODO describe this package. */
@NullMarked
package dev.jangada.cli.job;

import org.jspecify.annotations.NullMarked;
