/** TODO describe this package. */
@NullMarked
package dev.jangada.client.internal.rpc;

import org.jspecify.annotations.NullMarked;
