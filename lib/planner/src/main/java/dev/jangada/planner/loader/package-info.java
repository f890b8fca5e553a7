/** Loads a job's classes in isolation from the libraries of the framework. Clients and workers share this code. */
@NullMarked
package dev.jangada.planner.loader;

import org.jspecify.annotations.NullMarked;
