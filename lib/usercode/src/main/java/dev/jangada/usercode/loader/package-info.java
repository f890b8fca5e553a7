/** Loads a job's classes in isolation from the libraries of the framework. Clients and workers share this code. */
@NullMarked
package dev.jangada.usercode.loader;

import org.jspecify.annotations.NullMarked;
