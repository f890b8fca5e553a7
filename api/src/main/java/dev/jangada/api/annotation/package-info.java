/** Annotations that mark a part of the API as experimental, or suppress a check. This package depends on no other. */
@NullMarked
package dev.jangada.api.annotation;

import org.jspecify.annotations.NullMarked;
