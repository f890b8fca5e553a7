/** TODO describe this package. */
@NullMarked
package dev.jangada.client.internal.classpath;

import org.jspecify.annotations.NullMarked;
