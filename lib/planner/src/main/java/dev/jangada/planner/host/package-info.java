/**
 * Refuses a job whose code reads something that differs between the submitter and the workers, or compares
 * a {@code Utf8} with a {@code String}.
 *
 * <p>The classes here read class files. They never run user code.
 */
@NullMarked
package dev.jangada.planner.host;

import org.jspecify.annotations.NullMarked;
