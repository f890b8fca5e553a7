/** TODO describe this package. */
@NullMarked
package dev.jangada.master.grpc.transfer;

import org.jspecify.annotations.NullMarked;
