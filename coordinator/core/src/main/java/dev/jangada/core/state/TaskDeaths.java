package dev.jangada.core.state;

import dev.jangada.core.TaskKind;
import dev.jangada.core.retry.DeathCount;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The deaths of workers that count against the tasks of a job. Mutable and owned by its {@link Job}.
 *
 * <p>A task is known by its place in the job, which a rollback does not change. If the count belonged to the task:
 *
 * <ol>
 *   <li>A task of step 2 kills the worker that holds the result of step 1, and the job rolls back.
 *   <li>Step 2 begins again with new tasks, whose counts are 0.
 *   <li>The same work kills another worker, until the job has spent its loss budget of 100.
 * </ol>
 */
final class TaskDeaths {
    private static final Comparator<Place> ORDER = Comparator.comparingInt(Place::position)
            .thenComparing(Place::kind)
            .thenComparingInt(Place::tasks)
            .thenComparingInt(Place::index);

    /**
     * A task of the step at {@link Job#position}, or of the job itself if the position is 0.
     *
     * @param tasks the size of its stage. If a step is divided differently after a rollback, an index means other work
     */
    record Place(int position, TaskKind kind, int tasks, int index) {}

    private final NavigableMap<Place, DeathCount> counts = new TreeMap<>(ORDER);

    /** Derived from the counts, so that no scheduling round visits the tasks that have seen only one death. */
    private final NavigableSet<Place> suspects = new TreeSet<>(ORDER);

    void restore(List<ClusterImage.DeathsImage> images) {
        images.forEach(
                image -> set(new Place(image.position(), image.kind(), image.tasks(), image.index()), image.count()));
    }

    List<ClusterImage.DeathsImage> image() {
        return counts.entrySet().stream()
                .map(each -> new ClusterImage.DeathsImage(
                        each.getKey().position(),
                        each.getKey().kind(),
                        each.getKey().tasks(),
                        each.getKey().index(),
                        each.getValue()))
                .toList();
    }

    boolean isEmpty() {
        return counts.isEmpty();
    }

    DeathCount of(Place place) {
        return counts.getOrDefault(place, DeathCount.NONE);
    }

    /** Returns the suspects of the stage that has {@code first} as its first task, in order. */
    NavigableSet<Place> suspects(Place first) {
        return ofStage(suspects, first);
    }

    /** Does the same for all tasks that have a count. */
    NavigableSet<Place> counted(Place first) {
        return ofStage(counts.navigableKeySet(), first);
    }

    private static NavigableSet<Place> ofStage(NavigableSet<Place> places, Place first) {
        return places.subSet(
                first, true, new Place(first.position(), first.kind(), first.tasks(), Integer.MAX_VALUE), false);
    }

    void count(Place place) {
        set(place, new DeathCount(of(place).deaths() + 1));
    }

    void retract(Place place) {
        int left = of(place).deaths() - 1;
        clear(place);
        if (left > 0) {
            set(place, new DeathCount(left));
        }
    }

    private void set(Place place, DeathCount count) {
        counts.put(place, count);
        if (count.isSuspect()) {
            suspects.add(place);
        }
    }

    void clear(Place place) {
        counts.remove(place);
        suspects.remove(place);
    }

    void clear() {
        counts.clear();
        suspects.clear();
    }

    long stateBytes() {
        return StateBytes.DEATH_COUNT * counts.size();
    }
}
