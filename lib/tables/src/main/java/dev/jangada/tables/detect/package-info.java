/** Recognizes the format of a file, for jobs and commands that accept any of them. */
@NullMarked
package dev.jangada.tables.detect;

import org.jspecify.annotations.NullMarked;
