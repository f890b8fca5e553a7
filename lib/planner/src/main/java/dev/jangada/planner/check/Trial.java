package dev.jangada.planner.check;

import dev.jangada.planner.graph.CountingScope;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiPredicate;

/** Makes additional calls of a job's function, which do not add to its counters. Thread-safe. */
final class Trial {
    /** A function that draws random numbers does not repeat a disagreement this often. */
    private static final int REPETITIONS = 32;

    private Trial() {}

    /**
     * Runs an experiment whose results should all agree.
     *
     * @return the results, if they disagree in the same way in every repetition and the experiment never throws
     */
    static <T> Optional<List<T>> disagreement(Callable<List<T>> experiment, BiPredicate<T, T> agree) {
        try (CountingScope unused = CountingScope.open(List.of(), (name, n) -> {})) {
            List<T> results = experiment.call();
            boolean disagree = results.stream().anyMatch(result -> !agree.test(results.get(0), result));
            for (int i = 0; disagree && i < REPETITIONS; i++) {
                disagree = experiment.call().equals(results);
            }
            return disagree ? Optional.of(results) : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (Exception | AssertionError | OutOfMemoryError e) {
            return Optional.empty(); // The job itself does not make this call, so its failure proves nothing.
        }
    }
}
