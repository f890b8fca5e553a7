package io.delta;

/** Stands in for the InputFormat of a table format, which is known by its package. */
public class TableInputFormat extends org.apache.hadoop.mapreduce.lib.input.TextInputFormat {}
