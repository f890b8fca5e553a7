/** TODO describe this package. */
@NullMarked
package dev.jangada.master.ratis.config;

import org.jspecify.annotations.NullMarked;
