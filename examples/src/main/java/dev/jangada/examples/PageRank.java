package dev.jangada.examples;

import dev.jangada.api.Counter;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Ranks pages by the links to them (Brin and Page, 1998): lines of page and rank, for each page named anywhere. Reads lines of {@link Link}; a link that stands there twice counts twice.
 *
 * <p>Arguments: {@code rounds}, how many there are at most, 50 if it is not given; {@code tolerance}, by how much ranks may still move
 * when they are good enough, 0.001 if it is not given.
 */
public final class PageRank implements JobDefinition {

    private static final int ROUNDS = 50;
    private static final double TOLERANCE = 0.001;
    /** How much of its rank a page gives to those that it links to. */
    private static final double GIVEN = 0.85;
    /** What each has without any links. */
    private static final double LEAST = 0.15;

    /** A line of a page that links to nothing ends after its tab. */
    record Link(String from, Optional<String> to) {
        /** So that a page is known which others name only. */
        List<Link> andItsTarget() {
            return to.map(page -> List.of(this, new Link(page, Optional.empty())))
                    .orElse(List.of(this));
        }
    }

    record Page(List<String> links) {
        List<Share> shares(double rank) {
            return links.stream().map(to -> new Share(to, rank / links.size())).toList();
        }
    }

    record Share(String page, double rank) {}

    @Override
    public void define(JobBuilder job) {
        double tolerance = job.arguments().doubleValue("tolerance", TOLERANCE, 0);
        Counter moved = job.counter("moved");
        KeyedDataSet<String, Page> pages = job.readTsv(Link.class)
                .flatMap(Link::andItsTarget)
                .keyBy(Link::from)
                .mapGroups((name, links) -> {
                    List<String> all = new ArrayList<>();
                    links.forEach(link -> link.to().ifPresent(all::add));
                    return new Page(all);
                });
        pages.mapValues(page -> 1.0)
                .iterate(job.arguments().intValue("rounds", ROUNDS, 1, Integer.MAX_VALUE), (ranks, round) -> {
                    round.until(moved, n -> n == 0);
                    KeyedDataSet<String, Double> given = pages.flatJoin(ranks, Page::shares)
                            .values()
                            .keyBy(Share::page)
                            .mapValues(Share::rank)
                            .sum();
                    return ranks.leftJoin(given, (old, sum) -> {
                        double now = LEAST + GIVEN * sum.orElse(0.0);
                        if (Math.abs(now - old) > tolerance) {
                            moved.add(1);
                        }
                        return now;
                    });
                })
                .writeText();
    }
}
