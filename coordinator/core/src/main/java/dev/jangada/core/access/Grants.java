package dev.jangada.core.access;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** All grants of a cluster. Immutable, so a reader sees from the identity of this object whether they have changed. */
public final class Grants {
    /** No grants. */
    public static final Grants NONE = new Grants(List.of());

    private final Map<String, NavigableSet<Grant>> byUser = new TreeMap<>();

    /**
     * What one user may do besides using what they own.
     *
     * @param isTrusted whether their code may run where it cannot be confined
     */
    public record Rights(List<String> reads, List<String> writes, boolean isTrusted) {}

    public Grants(Collection<Grant> all) {
        all.forEach(grant ->
                byUser.computeIfAbsent(grant.user(), first -> new TreeSet<>()).add(grant));
    }

    /** Returns the grants in their order. */
    public List<Grant> all() {
        return byUser.values().stream().flatMap(Collection::stream).toList();
    }

    /** Returns the grants that name a user, without those of everyone. */
    public List<Grant> of(String user) {
        return List.copyOf(byUser.getOrDefault(user, new TreeSet<>()));
    }

    /** Returns a copy that has a grant, or lacks it. */
    public Grants with(Grant grant, boolean isGiven) {
        return new Grants(Stream.concat(
                        all().stream().filter(other -> !other.equals(grant)),
                        Stream.of(grant).filter(any -> isGiven))
                .toList());
    }

    /** Returns the rights of a user who is no operator, or empty if nothing restricts them. */
    public Optional<Rights> rightsOf(String user) {
        List<Grant> own =
                Stream.concat(of(user).stream(), of(Grant.EVERYONE).stream()).toList();
        return locations(own, Grant.Right.ALL).isEmpty()
                ? Optional.of(new Rights(
                        locations(own, Grant.Right.READ),
                        locations(own, Grant.Right.WRITE),
                        !locations(own, Grant.Right.TRUST).isEmpty()))
                : Optional.empty();
    }

    private static List<String> locations(List<Grant> grants, Grant.Right right) {
        return grants.stream()
                .filter(grant -> grant.right() == right)
                .map(Grant::location)
                .distinct()
                .toList();
    }
}
