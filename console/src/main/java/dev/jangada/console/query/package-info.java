/**
 * The gRPC calls that explain and inspect jobs and the cluster. They validate requests and pass them to the views.
 */
@NullMarked
package dev.jangada.console.query;

import org.jspecify.annotations.NullMarked;
