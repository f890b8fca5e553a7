/**
 * Enforces the rights of users who are no operators: which paths they may name, and where their code may run.
 *
 * <p>All of it runs in the worker's own process, before any code of the job. A job without {@code Rights} passes.
 */
@NullMarked
package dev.jangada.worker.access;

import org.jspecify.annotations.NullMarked;
