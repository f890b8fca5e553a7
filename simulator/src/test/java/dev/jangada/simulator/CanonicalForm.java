package dev.jangada.simulator;

import dev.jangada.core.AttemptId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.state.ClusterImage;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Encodes a {@link ModelState} so that states with equivalent futures have equal bytes.
 *
 * <p>It omits histories, reasons, terms, budgets, and ended attempts without a commit in flight. Epochs and attempt
 * numbers are replaced by their rank, and a map output version by whether it is current. Workers and maps are
 * symmetric, so the lexicographically smallest encoding of all their orders is used.
 */
@SuppressWarnings("EnumOrdinal") // Encodings are compared only within one run.
final class CanonicalForm {
    private static final int[][] ORDERS = {{0, 1}, {1, 0}};
    private static final int END = 100;

    private final ClusterImage image;
    private final ClusterImage.JobImage job;
    private final ModelState.Environment environment;
    private final boolean isDeterministic;
    /** For each worker, the past epochs that are still referenced, latest first. */
    private final List<List<Long>> pastEpochs = new ArrayList<>();

    private CanonicalForm(ClusterImage image, ModelState.Environment environment) {
        this.image = image;
        this.job = image.jobs().get(0);
        this.environment = environment;
        this.isDeterministic = job.steps().get(0).plan().orElseThrow().deterministic();
        List<NavigableSet<Long>> epochs = List.of(new TreeSet<>(), new TreeSet<>());
        for (ClusterImage.StageImage stage : stages(job)) {
            for (ClusterImage.TaskImage task : stage.tasks()) {
                for (ClusterImage.AttemptImage attempt : task.attempts()) {
                    if (matters(stage, task, attempt) && isOwned(stage, task, attempt)) {
                        add(epochs, attempt.worker());
                    }
                }
            }
        }
        environment.sent().forEach(sent -> add(epochs, sent.by()));
        environment.acknowledged().forEach(sent -> add(epochs, sent.by()));
        for (ClusterImage.WorkerImage worker : image.workers()) {
            NavigableSet<Long> past = epochs.get(ModelState.number(worker.ref().worker()));
            past.remove(worker.ref().epoch());
            pastEpochs.add(new ArrayList<>(past.descendingSet()));
        }
    }

    private static void add(List<NavigableSet<Long>> epochs, WorkerRef ref) {
        epochs.get(ModelState.number(ref.worker())).add(ref.epoch());
    }

    /** Returns the canonical encoding of a state. */
    static byte[] of(ClusterImage image, ModelState.Environment environment) {
        CanonicalForm form = new CanonicalForm(image, environment);
        byte[] least = form.numbered(ORDERS[0], ORDERS[0]);
        for (int i = 1; i < ORDERS.length * ORDERS.length; i++) {
            byte[] other = form.numbered(ORDERS[i % ORDERS.length], ORDERS[i / ORDERS.length]);
            least = Arrays.compare(other, least) < 0 ? other : least;
        }
        return least;
    }

    /** Encodes the state with the workers and maps in the given orders. */
    private byte[] numbered(int[] workers, int[] maps) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(128);
        out.write(environment.crashes());
        out.write(environment.terms());
        out.write(job.state().ordinal());
        out.write(job.failureCause().isPresent() ? 1 : 0);
        for (ClusterImage.StageImage stage : stages(job)) {
            out.write(END + stage.kind().ordinal());
            for (int place = 0; place < stage.states().size(); place++) {
                int index = stage.kind() == TaskKind.MAP ? maps[place] : place;
                out.write(stage.states().get(index).ordinal());
                write(stage, index, workers, out);
            }
        }
        for (int number : workers) {
            out.write(image.workers().get(number).state().ordinal());
            out.write(environment.processes().get(number) < 0 ? 0 : 1);
        }
        write(environment.sent(), workers, maps, out);
        write(environment.acknowledged(), workers, maps, out);
        return out.toByteArray();
    }

    private void write(ClusterImage.StageImage stage, int index, int[] workers, ByteArrayOutputStream out) {
        for (ClusterImage.TaskImage task : stage.tasks()) {
            if (task.index() == index) {
                for (ClusterImage.AttemptImage attempt : task.attempts()) {
                    if (matters(stage, task, attempt)) {
                        out.write(attempt.state().ordinal());
                        out.write(isOwned(stage, task, attempt) ? code(attempt.worker(), workers) : END);
                        boolean isRead = stage.kind() == TaskKind.REDUCE && attempt.state() == AttemptState.COMMITTED;
                        out.write(isRead ? code(attempt.consumedVersion()) : END);
                    }
                }
            }
        }
        out.write(END);
    }

    private static boolean isLive(ClusterImage.AttemptImage attempt) {
        return attempt.state() == AttemptState.ASSIGNED || attempt.state() == AttemptState.RUNNING;
    }

    private boolean matters(
            ClusterImage.StageImage stage, ClusterImage.TaskImage task, ClusterImage.AttemptImage attempt) {
        return isLive(attempt) || attempt.state() == AttemptState.COMMITTED || isNamed(stage, task, attempt);
    }

    /**
     * Returns whether the attempt's worker affects the future. It does not once the attempt's part is in the storage.
     */
    private boolean isOwned(
            ClusterImage.StageImage stage, ClusterImage.TaskImage task, ClusterImage.AttemptImage attempt) {
        return isLive(attempt) || stage.kind() == TaskKind.MAP || isNamed(stage, task, attempt);
    }

    /** Returns whether a commit of the attempt is in flight or may be resent. */
    private boolean isNamed(
            ClusterImage.StageImage stage, ClusterImage.TaskImage task, ClusterImage.AttemptImage attempt) {
        for (ModelState.Sent sent : environment.sent()) {
            if (isOf(sent.attempt(), stage, task, attempt)) {
                return true;
            }
        }
        for (ModelState.Sent sent : environment.acknowledged()) {
            if (isOf(sent.attempt(), stage, task, attempt)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOf(
            AttemptId id,
            ClusterImage.StageImage stage,
            ClusterImage.TaskImage task,
            ClusterImage.AttemptImage attempt) {
        return id.number() == attempt.number()
                && id.task().index() == task.index()
                && id.task().kind() == stage.kind();
    }

    private void write(Set<ModelState.Sent> commits, int[] workers, int[] maps, ByteArrayOutputStream out) {
        int[] codes = new int[commits.size()];
        int at = 0;
        for (ModelState.Sent sent : commits) {
            AttemptId id = sent.attempt();
            int index = id.task().index();
            int place = id.task().kind() == TaskKind.MAP && maps[0] != 0 ? 1 - index : index;
            int read = id.task().kind() == TaskKind.REDUCE ? code(sent.read()) : 0;
            codes[at++] = id.task().kind().ordinal() << 24
                    | place << 16
                    | rank(id) << 8
                    | code(sent.by(), workers) << 2
                    | read;
        }
        Arrays.sort(codes);
        out.write(codes.length);
        for (int code : codes) {
            out.write(code >> 24);
            out.write(code >> 16);
            out.write(code >> 8);
            out.write(code);
        }
    }

    /** Returns the number of earlier attempts of the task that are part of the encoding. */
    private int rank(AttemptId id) {
        int rank = 0;
        for (ClusterImage.StageImage stage : stages(job)) {
            if (stage.kind() == id.task().kind()) {
                for (ClusterImage.TaskImage task : stage.tasks()) {
                    for (ClusterImage.AttemptImage attempt : task.attempts()) {
                        boolean isBefore = task.index() == id.task().index() && attempt.number() < id.number();
                        rank += isBefore && matters(stage, task, attempt) ? 1 : 0;
                    }
                }
            }
        }
        return rank;
    }

    private int code(long version) {
        return isDeterministic || version == job.steps().get(0).mapOutputsVersion() ? 1 : 0;
    }

    private int code(WorkerRef ref, int[] workers) {
        int number = ModelState.number(ref.worker());
        int place = workers[0] == number ? 0 : 1;
        return place << 3 | (1 + pastEpochs.get(number).indexOf(ref.epoch()));
    }

    /** Returns the stages of a job with one step. */
    static List<ClusterImage.StageImage> stages(ClusterImage.JobImage job) {
        return Stream.concat(job.steps().get(0).stages().stream(), job.stages().stream())
                .toList();
    }
}
