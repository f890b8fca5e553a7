package dev.jangada.examples;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;

/** Writes one output for each country, such as {@code BR}, with the lines of its {@link User users} as they were. */
public final class ByCountry implements JobDefinition {

    @Override
    public void define(JobBuilder job) {
        RecordType<User> users = Type.record(User.class);
        job.readText().writeTextBy(line -> users.parse(line).country());
    }
}
