@NullMarked
package dev.jangada.chaos.inject;

import org.jspecify.annotations.NullMarked;
