@NullMarked
package dev.jangada.chaos.cluster;

import org.jspecify.annotations.NullMarked;
