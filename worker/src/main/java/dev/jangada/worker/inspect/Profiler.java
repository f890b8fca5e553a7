package dev.jangada.worker.inspect;

import dev.jangada.common.LineTimes;
import dev.jangada.protocol.CallTree;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.AttemptProfile;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.Profile;
import dev.jangada.protocol.v1.TaskStage;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Profiles the running attempts of an executor. Thread-safe.
 *
 * <p>It reads the stack of each attempt's thread 20 times a second. That costs almost nothing and also sees waiting
 * threads, but the JVM can stop a running thread only at certain points. Java Flight Recorder has no such bias, but
 * takes a second of CPU time to start. It is therefore started once a job has used a minute of CPU time here, or if the
 * job asks for it. Its samples then replace those of running code.
 */
public final class Profiler implements AutoCloseable {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final long PERIOD_MILLIS = 50;
    private static final long REPORT_INTERVAL_MILLIS = 2_000;
    private static final long RECORDER_IDLE_MILLIS = 10_000;

    /** How long a sample of running code waits for the recorder to replace it. */
    private static final long MAX_RECORDER_DELAY_MILLIS = 3_000;

    private static final int MAX_REPORTED_FRAMES = 1_000;
    private static final int MAX_RECORDED_SAMPLES = 1_000;
    private static final int MAX_JOBS = 64;

    private final Consumer<AttemptProfile> reports;
    private final long recorderAfterNanos;
    private final Map<Long, Watch> watches = new ConcurrentHashMap<>();

    /** The CPU time of recent jobs. Owned by the sampling thread, like {@link #recording}. */
    private final Map<String, Long> cpuNanos = new LinkedHashMap<>();

    private @Nullable FlightRecording recording;
    private long recorderWantedMillis;

    private final Object wakeUp = new Object();
    private boolean isStarted; // Guarded by wakeUp.
    private volatile boolean isClosed;

    /**
     * Creates a profiler that passes the samples of each attempt to {@code reports}, before the attempt's watch closes.
     */
    public Profiler(Consumer<AttemptProfile> reports) {
        this(reports, Duration.ofMinutes(1));
    }

    Profiler(Consumer<AttemptProfile> reports, Duration recorderAfter) {
        this.reports = reports;
        this.recorderAfterNanos = recorderAfter.toNanos();
    }

    /** Deletes the files of Java Flight Recorder, just before the JVM is halted. */
    public static void beforeHalt() {
        if (System.getProperty("jdk.jfr.repository") != null) {
            FlightRecording.deleteRepository();
        }
    }

    /** Starts to sample the calling thread, which runs an attempt of the given step. */
    public Watch watch(JobDescription step, AttemptRef attempt) {
        Watch watch = new Watch(step, attempt);
        watches.put(watch.threadId, watch);
        synchronized (wakeUp) {
            if (!isStarted) {
                isStarted = true;
                Thread thread = new Thread(null, this::run, "executor-profiler", 0, false);
                thread.setDaemon(true);
                thread.start();
            }
            wakeUp.notifyAll();
        }
        return watch;
    }

    private void run() {
        try {
            while (!isClosed) {
                synchronized (wakeUp) {
                    while (watches.isEmpty() && recording == null && !isClosed) {
                        wakeUp.wait();
                    }
                }
                long began = System.nanoTime();
                Thread.sleep(PERIOD_MILLIS);
                sample(began);
            }
        } catch (InterruptedException | OutOfMemoryError e) {
            // Profiling ends. An attempt reports a full heap itself.
        } finally {
            stopRecording();
        }
    }

    /** Takes a sample that stands for the time since {@code beganNanos}. */
    private void sample(long beganNanos) {
        List<Watch> current = List.copyOf(watches.values());
        long now = System.currentTimeMillis();
        long askedNanos = System.nanoTime();
        List<Stack> stacks = stacks(current);
        long waited = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - askedNanos);
        long interval = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
        for (int i = 0; i < current.size(); i++) {
            Watch watch = current.get(i);
            if (!stacks.get(i).frames().isEmpty()) {
                long millis = Math.min(interval, Math.max(2 * PERIOD_MILLIS, now + waited - watch.beganMillis));
                watch.add(stacks.get(i), now, millis, recording != null);
                noteCpuTime(watch, now);
            }
        }
        if (now - recorderWantedMillis > RECORDER_IDLE_MILLIS) {
            stopRecording();
        } else if (recording == null) {
            recording = FlightRecording.start(new RecorderListener());
        }
    }

    /** A thread's state, and its frames from the innermost. */
    private record Stack(Thread.State state, List<StackTraceElement> frames) {}

    private static List<Stack> stacks(List<Watch> of) {
        return of.stream()
                .map(watch -> new Stack(watch.thread.getState(), List.of(watch.thread.getStackTrace())))
                .toList();
    }

    /** Elapsed time would start the recorder for a short job on a busy machine, or for a job that only waits. */
    private void noteCpuTime(Watch watch, long now) {
        long before = watch.cpuNanos;
        watch.cpuNanos = Math.max(before, THREADS.getThreadCpuTime(watch.threadId));
        if (cpuNanos.merge(watch.job, watch.cpuNanos - before, Long::sum) >= recorderAfterNanos
                || watch.asksForRecorder) {
            recorderWantedMillis = now;
        }
        if (cpuNanos.size() > MAX_JOBS) {
            cpuNanos.remove(cpuNanos.keySet().iterator().next());
        }
    }

    private void stopRecording() {
        if (recording != null) {
            recording.close();
            recording = null;
        }
    }

    @Override
    public void close() {
        synchronized (wakeUp) {
            isClosed = true;
            wakeUp.notifyAll();
        }
    }

    private final class RecorderListener implements FlightRecording.Listener {
        @Override
        public void sampled(long threadId, long atMillis, Supplier<List<CallTree.Frame>> stack) {
            Watch watch = watches.get(threadId);
            if (watch != null && atMillis >= watch.beganMillis) {
                watch.addRecorded(new Sample(atMillis, 0, Frames.ofTask(watch.attempt.getStage(), stack.get())));
            }
        }

        @Override
        public void flushed() {
            watches.values().forEach(Watch::replaceProvisional);
        }
    }

    private record Sample(long atMillis, long millis, List<CallTree.Frame> stack) {}

    /** The samples of one attempt. Its monitor guards them. */
    public final class Watch implements AutoCloseable {
        private final Thread thread = Thread.currentThread();
        private final long threadId = thread.threadId();
        private long cpuNanos = THREADS.getThreadCpuTime(threadId); // Owned by the sampling thread.
        private final long beganMillis = System.currentTimeMillis();
        private final LineTimes lines = LineTimes.current();
        private final AttemptRef attempt;
        private final String job;
        private final int entry;
        private final boolean asksForRecorder;

        /** Samples of running code that the recorder may still replace, oldest first. */
        private final Deque<Sample> provisional = new ArrayDeque<>();

        private final List<Sample> recorded = new ArrayList<>();
        private CallTree tree = new CallTree();
        private long reportedMillis = beganMillis;
        private boolean hasEnded;

        private Watch(JobDescription step, AttemptRef attempt) {
            this.attempt = attempt;
            this.job = step.hasStep() ? step.getStep().getFirstJob() : step.getJob();
            boolean isOfStep = attempt.getStage() == TaskStage.MAP || attempt.getStage() == TaskStage.REDUCE;
            this.entry = isOfStep ? step.getPlan().getOutline().getEntry() : 0;
            this.asksForRecorder = JobRequests.workerOptions(step.getRequest()).getProfile();
        }

        private synchronized void add(Stack sampled, long now, long millis, boolean isRecording) {
            if (hasEnded) {
                return;
            }
            List<StackTraceElement> trace = sampled.frames();
            Frames.ownLine(trace).ifPresent(line -> lines.add(line, millis));
            List<CallTree.Frame> frames = new ArrayList<>(trace.size());
            for (StackTraceElement frame : trace) {
                Frames.add(
                        frames,
                        frame.getClassLoaderName(),
                        frame.getClassName(),
                        frame.getMethodName(),
                        frame.getLineNumber());
            }
            List<CallTree.Frame> stack = Frames.ofTask(attempt.getStage(), frames);
            if (isRecording
                    && sampled.state() == Thread.State.RUNNABLE
                    && !trace.get(0).isNativeMethod()) {
                provisional.add(new Sample(now, millis, stack));
            } else {
                tree.add(stack, millis, false);
            }
            settle(now - MAX_RECORDER_DELAY_MILLIS);
            if (now - reportedMillis >= REPORT_INTERVAL_MILLIS) {
                reportedMillis = now;
                report();
            }
        }

        private synchronized void addRecorded(Sample sample) {
            if (recorded.size() < MAX_RECORDED_SAMPLES) {
                recorded.add(sample);
            }
        }

        /** Divides the time of the provisional samples among the recorder's, which skips threads when it is busy. */
        private synchronized void replaceProvisional() {
            long until = recorded.stream().mapToLong(Sample::atMillis).max().orElse(Long.MIN_VALUE);
            long millis = 0;
            while (!provisional.isEmpty() && provisional.getFirst().atMillis() <= until) {
                millis += provisional.removeFirst().millis();
            }
            for (int i = 0; i < recorded.size(); i++) {
                long share = millis * (i + 1) / recorded.size() - millis * i / recorded.size();
                if (share > 0) {
                    tree.add(recorded.get(i).stack(), share, true);
                }
            }
            recorded.clear();
        }

        private void settle(long untilMillis) {
            while (!provisional.isEmpty() && provisional.getFirst().atMillis() <= untilMillis) {
                Sample sample = provisional.removeFirst();
                tree.add(sample.stack(), sample.millis(), false);
            }
        }

        private void report() {
            if (tree.size() > 0) {
                Profile profile = tree.toProfile(MAX_REPORTED_FRAMES);
                tree = new CallTree();
                reports.accept(AttemptProfile.newBuilder()
                        .setAttempt(attempt)
                        .setEntry(entry)
                        .setProfile(profile)
                        .build());
            }
        }

        /** Stops sampling, and reports the remaining samples. */
        @Override
        public synchronized void close() {
            hasEnded = true;
            watches.remove(threadId, this);
            settle(Long.MAX_VALUE);
            report();
        }
    }
}
