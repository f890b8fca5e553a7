/** Commands for running and inspecting jobs, and for managing their outputs and named data sets. */
@NullMarked
package dev.jangada.cli.job;

import org.jspecify.annotations.NullMarked;
