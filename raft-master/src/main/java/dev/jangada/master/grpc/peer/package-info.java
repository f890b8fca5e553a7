/** TODO describe this package. */
@NullMarked
package dev.jangada.master.grpc.peer;

import org.jspecify.annotations.NullMarked;
