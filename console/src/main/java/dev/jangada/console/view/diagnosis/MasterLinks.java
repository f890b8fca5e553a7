package dev.jangada.console.view.diagnosis;

import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.PeerLink;
import dev.jangada.protocol.v1.Reachability;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Computes connectivity between masters from the calls that each one reports. Reports are a few seconds old, so two
 * reports are compared only if they cover the same period.
 */
final class MasterLinks {
    /** A link between two running masters is reported once its calls have failed for this long. */
    private static final long BROKEN_MILLIS = 3_000;

    /** Allows for the time between the reports of two masters. */
    private static final long SLACK_MILLIS = 2_000;

    private record Link(String from, PeerLink call) {
        boolean works() {
            return call.getReachability() == Reachability.REACHED;
        }
    }

    private final List<Link> links = new ArrayList<>();

    MasterLinks(List<MasterInfo> masters) {
        masters.forEach(master -> master.getLinksList().forEach(call -> links.add(new Link(master.getId(), call))));
    }

    private List<Link> failuresTo(MasterInfo master) {
        return links.stream()
                .filter(link -> link.call.getMaster().equals(master.getId()) && !link.works())
                .toList();
    }

    /** Returns the callers that have had a response from {@code master} since other callers started failing. */
    List<String> witnesses(MasterInfo master) {
        long failingMillis = failuresTo(master).stream()
                .mapToLong(link -> link.call.getHeldMillis())
                .max()
                .orElse(0);
        List<String> witnesses = links.stream()
                .filter(link -> link.call.getMaster().equals(master.getId()) && link.works())
                .filter(link -> link.call.getAgeMillis() + SLACK_MILLIS < failingMillis)
                .map(Link::from)
                .collect(Collectors.toCollection(ArrayList::new));
        if (master.getAnswersCaller()) {
            witnesses.add("this client");
        }
        return witnesses;
    }

    /**
     * Returns whether {@code master} has evidently stopped: it reports a closed replica, or its host refuses every
     * connection.
     */
    boolean hasStopped(MasterInfo master) {
        if (!master.getRole().equals("UNREACHABLE")) {
            return !master.getAlive();
        }
        List<Link> failures = failuresTo(master);
        return witnesses(master).isEmpty()
                && !failures.isEmpty()
                && failures.stream().allMatch(link -> link.call.getReachability() == Reachability.CONNECTION_REFUSED);
    }

    /** Describes which masters fail to reach {@code master} and how, such as "m1 and m2 get no answer at m3:7102". */
    String failures(MasterInfo master) {
        Map<Reachability, List<String>> callers = new EnumMap<>(Reachability.class);
        failuresTo(master)
                .forEach(link -> callers.computeIfAbsent(link.call.getReachability(), first -> new ArrayList<>())
                        .add(link.from));
        String how = callers.entrySet().stream()
                .map(each -> Phrases.and(each.getValue()) + " "
                        + verb(each.getKey(), each.getValue().size() == 1))
                .collect(Collectors.joining(", and "));
        return (how.isEmpty() ? "there is no answer at" : how) + " " + master.getApiAddress();
    }

    private static String verb(Reachability result, boolean isSingular) {
        return switch (result) {
            case CONNECTION_REFUSED -> (isSingular ? "is" : "are") + " refused a connection to";
            case NO_ANSWER -> (isSingular ? "gets" : "get") + " no answer at";
            case UNKNOWN_NAME -> "cannot resolve";
            case UNTRUSTED_PEER -> (isSingular ? "fails" : "fail") + " the certificate check with";
            case CONNECTION_FAILED, REACHED, REACHABILITY_UNSPECIFIED, UNRECOGNIZED -> "cannot call";
        };
    }

    /** Describes each link that keeps failing while a third master reaches both of its ends. */
    List<String> broken() {
        return links.stream()
                .filter(link -> !link.works() && link.call.getHeldMillis() - link.call.getAgeMillis() >= BROKEN_MILLIS)
                .filter(link -> links.stream()
                        .map(Link::from)
                        .anyMatch(third ->
                                reached(third, link.from, link) && reached(third, link.call.getMaster(), link)))
                .map(link -> link.from + " does not reach " + link.call.getMaster())
                .toList();
    }

    private boolean reached(String from, String to, Link during) {
        return links.stream()
                .anyMatch(link -> link.from.equals(from)
                        && link.call.getMaster().equals(to)
                        && link.works()
                        && link.call.getHeldMillis() > during.call.getAgeMillis() + SLACK_MILLIS);
    }
}
