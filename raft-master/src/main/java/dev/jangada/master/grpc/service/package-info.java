/**
 * The gRPC services for clients, workers and other masters. They validate requests and pass them to the leader loop or
 * to the views. They make no scheduling decisions.
 */
@NullMarked
package dev.jangada.master.grpc.service;

import org.jspecify.annotations.NullMarked;
