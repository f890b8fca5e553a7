package dev.jangada.core.summary;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;

/** How many attempts of a step ran at each moment. The attempts of a merged span count as spread evenly. Immutable. */
public final class Occupancy {

    /** The number of attempts from each time until the next. */
    private final NavigableMap<Long, Double> running = new TreeMap<>();

    public Occupancy(List<AttemptSpan> timeline) {
        for (AttemptSpan span : timeline) {
            running.merge(span.beganMillis(), density(span), Double::sum);
            running.merge(span.endedMillis(), -density(span), Double::sum);
        }
        double count = 0;
        for (Map.Entry<Long, Double> change : running.entrySet()) {
            count += change.getValue();
            change.setValue(count);
        }
    }

    private static double density(AttemptSpan span) {
        return (double) span.runMillis() / Math.max(1, span.endedMillis() - span.beganMillis());
    }

    /** Returns the elapsed time that falls to a span, if the attempts that run together share each moment. */
    public double millisOf(AttemptSpan span) {
        return density(span) * integral(span.beganMillis(), span.endedMillis(), count -> 1 / Math.max(1, count));
    }

    /** Returns the time in a period in which no attempt ran. */
    public double idleMillis(long fromMillis, long untilMillis) {
        return integral(fromMillis, untilMillis, count -> Math.max(0, 1 - count));
    }

    private double integral(long fromMillis, long untilMillis, DoubleUnaryOperator weight) {
        double sum = 0;
        for (long at = fromMillis, next; at < untilMillis; at = next) {
            Map.Entry<Long, Double> current = running.floorEntry(at);
            next = Math.min(untilMillis, Objects.requireNonNullElse(running.higherKey(at), untilMillis));
            sum += (next - at) * weight.applyAsDouble(current == null ? 0 : current.getValue());
        }
        return sum;
    }
}
