package dev.jangada.worker.inspect;

import dev.jangada.protocol.CallTree;
import dev.jangada.protocol.v1.AttemptProfile;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.Profile;
import dev.jangada.protocol.v1.ProfileQuery;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The profiles of the steps that ran on this worker, in memory. When it is full, it drops the profile that has not
 * changed for the longest time. Thread-safe.
 */
public final class ProfileStore {
    /** About 12 MiB of heap with typical names. */
    static final int MAX_FRAMES = 40_000;

    /** A larger profile of one step is reduced to the half of this with the most time. */
    static final int MAX_FRAMES_PER_STEP = 2_000;

    private final Map<Key, CallTree> trees = new LinkedHashMap<>();

    /** The open steps, by id. */
    private Map<String, Key> jobs = Map.of();

    private int frames;

    /** Job ids are reused in a new incarnation of the cluster. */
    private record Key(String incarnation, String job, int entry) {}

    /** Sets the steps whose attempts may report profiles. */
    public synchronized void accept(Collection<JobDescription> steps) {
        jobs = new HashMap<>();
        for (JobDescription step : steps) {
            String job = step.hasStep() ? step.getStep().getFirstJob() : step.getJob();
            jobs.put(step.getJob(), new Key(step.getClusterIncarnation(), job, 0));
        }
    }

    /** Adds the samples of an attempt to the profile of its step. */
    public synchronized void add(AttemptProfile report) {
        Key job = jobs.get(report.getAttempt().getJob());
        if (job == null || report.getProfile().getFramesCount() > MAX_FRAMES_PER_STEP) {
            return;
        }
        Key key = new Key(job.incarnation(), job.job(), report.getEntry());
        CallTree tree = Objects.requireNonNullElseGet(trees.remove(key), CallTree::new);
        frames -= Math.min(frames, tree.size());
        tree.add(report.getProfile());
        if (tree.size() > MAX_FRAMES_PER_STEP) {
            Profile largest = tree.toProfile(MAX_FRAMES_PER_STEP / 2);
            tree = new CallTree();
            tree.add(largest);
        }
        if (tree.size() > 0) {
            trees.put(key, tree);
            frames += tree.size();
        }
        for (Iterator<CallTree> oldest = trees.values().iterator(); frames > MAX_FRAMES; oldest.remove()) {
            frames -= oldest.next().size();
        }
    }

    /** Returns the profile of a step or of a whole job. It is empty if this worker has none. */
    public synchronized Profile find(ProfileQuery query) {
        CallTree merged = new CallTree();
        trees.forEach((key, tree) -> {
            if (key.job().equals(query.getJob())
                    && key.incarnation().equals(query.getClusterIncarnation())
                    && (query.getEntry() == 0 || query.getEntry() == key.entry())) {
                merged.add(tree.toProfile(MAX_FRAMES_PER_STEP));
            }
        });
        return merged.toProfile(Math.min(MAX_FRAMES_PER_STEP, query.getMaxFrames()));
    }

    /** Returns the number of frames in all profiles. */
    synchronized int frames() {
        return frames;
    }
}
