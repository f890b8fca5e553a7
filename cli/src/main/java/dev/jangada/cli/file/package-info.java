/** The commands that look at files without running a job. */
@NullMarked
package dev.jangada.cli.file;

import org.jspecify.annotations.NullMarked;
