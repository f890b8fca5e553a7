package dev.jangada.chaos.check;

import java.util.List;
import java.util.Set;

/**
 * The cost of one fault.
 *
 * @param fault its name and description
 * @param touched the workers that it touched
 * @param losses the fences and the repeated work that followed it
 */
public record FaultCost(String fault, Set<String> touched, List<Loss> losses) {
    /** Copies the collections. */
    public FaultCost {
        touched = Set.copyOf(touched);
        losses = List.copyOf(losses);
    }

    /** Returns the number of fences, repeated tasks or rollbacks. */
    public int count(Loss.Kind kind) {
        return losses.stream()
                .filter(loss -> loss.kind() == kind)
                .mapToInt(Loss::count)
                .sum();
    }
}
