/** The {@code session} command, which runs the commands of a language package in one JVM. */
@NullMarked
package dev.jangada.cli.session;

import org.jspecify.annotations.NullMarked;
