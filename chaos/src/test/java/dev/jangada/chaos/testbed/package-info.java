@NullMarked
package dev.jangada.chaos.testbed;

import org.jspecify.annotations.NullMarked;
