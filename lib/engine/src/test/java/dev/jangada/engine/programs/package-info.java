/**
 * The differential fuzzer. {@code ProgramGenerator} draws a program from a seed, as a list of statements.
 * {@code ProgramDefinition} turns it into a job, and {@code Model} evaluates it on plain lists without any class of
 * Jangada. The engine and {@code LocalRun} must agree with the model. To cover a new method of the API, add a row to
 * {@code Operations}.
 */
@NullMarked
package dev.jangada.engine.programs;

import org.jspecify.annotations.NullMarked;
