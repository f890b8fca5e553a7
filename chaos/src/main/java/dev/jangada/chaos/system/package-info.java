/**
 * Commands, signals and processes of the operating system. This package has no knowledge of clusters or faults.
 */
@NullMarked
package dev.jangada.chaos.system;

import org.jspecify.annotations.NullMarked;
