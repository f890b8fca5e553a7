package dev.jangada.protocol;

import dev.jangada.protocol.v1.HotFunction;
import dev.jangada.protocol.v1.Profile;
import dev.jangada.protocol.v1.ProfileFrame;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;

/** Sampled stacks, merged into a tree. Executors, workers and masters use it to combine profiles. Not thread-safe. */
public final class CallTree {
    /** The maximum depth of a tree. Deeper frames count as time of their callers. */
    public static final int MAX_DEPTH = 160;

    /** The maximum length of a frame's name, in characters. */
    public static final int MAX_NAME_LENGTH = 200;

    /** A year. Larger values can only be forged, and their sums could overflow. */
    private static final long MAX_MILLIS = 365L * 24 * 3_600_000;

    private static final List<String> JDK_PACKAGES = List.of("java.", "javax.", "jdk.", "sun.", "com.sun.");

    private final Node root = new Node();
    private int size;
    private long recordedMillis;

    /**
     * A frame of a stack.
     *
     * @param isUser whether it is in the job's own code
     */
    public record Frame(String name, boolean isUser) {}

    private static final class Node {
        private final Map<Frame, Node> children = new HashMap<>(2);
        private long millis;
    }

    /**
     * Adds a sample.
     *
     * @param stack the frames, the outermost first
     * @param isRecorded whether Java Flight Recorder took the sample
     */
    public void add(List<Frame> stack, long millis, boolean isRecorded) {
        Node node = root;
        for (Frame frame : stack.subList(0, Math.min(stack.size(), MAX_DEPTH))) {
            node = add(node, frame, millis);
        }
        recordedMillis += isRecorded ? millis : 0;
    }

    /** Adds another tree. It may come from a job's code, so malformed frames are ignored. */
    public void add(Profile other) {
        List<Node> path = new ArrayList<>(List.of(root));
        for (ProfileFrame frame : other.getFramesList()) {
            int depth = frame.getDepth();
            if (depth >= 0 && depth < path.size() && depth < MAX_DEPTH) {
                path.subList(depth + 1, path.size()).clear();
                path.add(add(path.get(depth), new Frame(frame.getName(), frame.getUser()), bounded(frame.getMillis())));
            }
        }
        recordedMillis += bounded(other.getFlightRecorderMillis());
    }

    private static long bounded(long millis) {
        return Math.max(0, Math.min(MAX_MILLIS, millis));
    }

    private Node add(Node parent, Frame frame, long millis) {
        Frame key = frame.name().length() <= MAX_NAME_LENGTH
                ? frame
                : new Frame(frame.name().substring(frame.name().length() - MAX_NAME_LENGTH), frame.isUser());
        Node node = parent.children.get(key);
        if (node == null) {
            node = new Node();
            parent.children.put(key, node);
            size++;
        }
        node.millis += millis;
        return node;
    }

    /** Returns the number of frames. */
    public int size() {
        return size;
    }

    /** Returns the at most {@code maxFrames} frames with the most time. Each frame lists its longest callee first. */
    public Profile toProfile(int maxFrames) {
        Profile.Builder profile = Profile.newBuilder().setFlightRecorderMillis(recordedMillis);
        Set<Node> kept = Collections.newSetFromMap(new IdentityHashMap<>());
        PriorityQueue<Node> candidates = new PriorityQueue<>(Comparator.comparingLong(node -> -node.millis));
        candidates.addAll(root.children.values());
        while (kept.size() < maxFrames && !candidates.isEmpty()) {
            Node next = candidates.remove();
            kept.add(next);
            candidates.addAll(next.children.values());
        }
        write(root, 0, kept, profile);
        return profile.build();
    }

    private static void write(Node parent, int depth, Set<Node> kept, Profile.Builder profile) {
        parent.children.entrySet().stream()
                .filter(child -> kept.contains(child.getValue()))
                .sorted(Comparator.<Map.Entry<Frame, Node>>comparingLong(child -> -child.getValue().millis)
                        .thenComparing(child -> child.getKey().name()))
                .forEach(child -> {
                    profile.addFrames(ProfileFrame.newBuilder()
                            .setName(child.getKey().name())
                            .setUser(child.getKey().isUser())
                            .setDepth(depth)
                            .setMillis(child.getValue().millis));
                    write(child.getValue(), depth + 1, kept, profile);
                });
    }

    /** Returns the frames of the job's code with the most time of their own, which includes their calls of the JDK. */
    public List<HotFunction> hotFunctions(int limit) {
        Map<String, Long> own = new TreeMap<>();
        addOwnTimes(root, own);
        return own.entrySet().stream()
                .filter(function -> function.getValue() > 0)
                .sorted(Comparator.comparingLong(function -> -function.getValue()))
                .limit(limit)
                .map(function -> HotFunction.newBuilder()
                        .setName(function.getKey())
                        .setMillis(function.getValue())
                        .build())
                .toList();
    }

    /** Returns the time below {@code parent} in frames that are not the JDK's. */
    private static long addOwnTimes(Node parent, Map<String, Long> own) {
        long outside = 0;
        for (Map.Entry<Frame, Node> child : parent.children.entrySet()) {
            Frame frame = child.getKey();
            long below = addOwnTimes(child.getValue(), own);
            if (frame.isUser()) {
                own.merge(frame.name(), child.getValue().millis - below, Long::sum);
            }
            boolean isJdk = !frame.isUser() && JDK_PACKAGES.stream().anyMatch(frame.name()::startsWith);
            outside += isJdk ? below : child.getValue().millis;
        }
        return outside;
    }
}
