@NullMarked
package dev.jangada.engine.input;

import org.jspecify.annotations.NullMarked;
