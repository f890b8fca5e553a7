/** TODO describe this package. */
@NullMarked
package dev.jangada.master.grpc.service;

import org.jspecify.annotations.NullMarked;
