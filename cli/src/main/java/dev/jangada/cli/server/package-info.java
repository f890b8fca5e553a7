/**
 * Commands that run a long-lived process: a master, a worker or the web console. Each one converts its settings to a
 * configuration and handles signals. The servers themselves are in other modules.
 */
@NullMarked
package dev.jangada.cli.server;

import org.jspecify.annotations.NullMarked;
