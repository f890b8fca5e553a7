/**
 * The jobs of a chaos run, with their generated inputs and expected outputs. The expected outputs are computed
 * sequentially, without Jangada's code.
 */
@NullMarked
package dev.jangada.chaos.mix;

import org.jspecify.annotations.NullMarked;
