package dev.jangada.integration.jobs;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Tsv;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Joins visits with users, counts them by country and URL, and sorts by count. A {@link Gate} precedes the last step.
 * The argument {@code gate} names its file.
 */
public final class GatedLocations implements JobDefinition {

    /** Drops records if a step runs again with the same static state. */
    @SuppressCheck(Check.STATE)
    private static final Set<Object> SEEN = ConcurrentHashMap.newKeySet();

    record User(String name, String country) {}

    record Visit(String user, String url) {}

    record Place(String country, String url) {}

    record Hits(long count, Place place) {}

    @Override
    public void define(JobBuilder job) {
        Gate gate = new Gate(Path.of(job.arguments().string("gate")));
        KeyedDataSet<String, User> users = job.read(Tsv.of(User.class), "users").keyBy(User::name);
        job.read(Tsv.of(Visit.class), "visits")
                .keyBy(Visit::user)
                .join(users)
                .map((visit, user) -> new Place(user.country(), visit.url()))
                .values()
                .countByValue()
                .filter((place, count) -> SEEN.add(place))
                .map((place, count) -> {
                    gate.pass();
                    return new Hits(count, place);
                })
                .orderBy(by -> by.asc(Hits::count))
                .writeText();
    }
}
