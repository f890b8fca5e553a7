/**
 * Shows and explains what a cluster does: the web console, diagnoses, metrics and traces. {@link
 * dev.jangada.console.ConsoleExtension} adds them to a master. No job needs this module in order to run.
 */
@NullMarked
package dev.jangada.console;

import org.jspecify.annotations.NullMarked;
