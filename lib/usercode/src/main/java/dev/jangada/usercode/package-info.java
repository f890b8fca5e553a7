/** Finds the places in the code of a job that call the API. The subpackages load, check and hash that code. */
@NullMarked
package dev.jangada.usercode;

import org.jspecify.annotations.NullMarked;
