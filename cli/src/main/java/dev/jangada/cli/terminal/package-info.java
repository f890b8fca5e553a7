/**
 * The interface between a command and its process: output streams, exit codes and shutdown hooks. This package depends
 * on no other package of the command line.
 */
@NullMarked
package dev.jangada.cli.terminal;

import org.jspecify.annotations.NullMarked;
