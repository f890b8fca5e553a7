/**
 * Decides whether a command is allowed and which events it causes. {@link dev.jangada.core.decide.Coordinator} is the
 * entry point and routes each command to the class for its subject.
 *
 * <p>Code in this package reads the state and changes it only by emitting events. Choosing which commands to propose
 * belongs in {@code policy}.
 */
@NullMarked
package dev.jangada.core.decide;

import org.jspecify.annotations.NullMarked;
