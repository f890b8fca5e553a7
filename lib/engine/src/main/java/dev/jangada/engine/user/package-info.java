/**
 * The engine's implementations of the objects that user functions receive: emitters, value iterators and task contexts.
 */
@NullMarked
package dev.jangada.engine.user;

import org.jspecify.annotations.NullMarked;
