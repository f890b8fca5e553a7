/** TODO describe this package. */
@NullMarked
package dev.jangada.examples.web;

import org.jspecify.annotations.NullMarked;
