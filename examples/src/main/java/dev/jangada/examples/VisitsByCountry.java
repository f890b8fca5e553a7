package dev.jangada.examples;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;

/**
 * Counts the visits of each URL from each country: lines of country, URL and count. Reads lines of {@link Visit} from the input {@code
 * visits}, and lines of {@link User} from {@code users}. Visits of users that are not there are left out.
 */
public final class VisitsByCountry implements JobDefinition {

    record Place(String country, String url) {}

    @Override
    public void define(JobBuilder job) {
        KeyedDataSet<String, User> users = job.readTsv(User.class, "users").keyBy(User::name);
        job.readTsv(Visit.class, "visits")
                .keyBy(Visit::user)
                .join(users, (visit, user) -> new Place(user.country(), visit.url()))
                .values()
                .count()
                .writeText();
    }
}
