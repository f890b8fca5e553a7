package dev.jangada.examples;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;

/** Removes duplicate lines. Each output part is sorted in byte order. */
public final class Distinct implements JobDefinition {

    @Override
    public void define(JobBuilder job) {
        job.readText().distinct().writeText();
    }
}
