/**
 * The 22 queries of TPC-H, with the parameters of its validation run, and a generator of its data. Each query declares
 * records with only the columns that it needs. Their components have the names of the specification.
 */
@NullMarked
package dev.jangada.examples.tpch;

import org.jspecify.annotations.NullMarked;
