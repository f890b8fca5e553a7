package dev.jangada.worker.task;

import dev.jangada.engine.collect.Combiners;
import dev.jangada.engine.run.KeyComparator;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.runtime.RuntimeAttempt;
import dev.jangada.engine.runtime.RuntimeJob;
import dev.jangada.engine.shuffle.ShuffledSegments;
import dev.jangada.engine.sink.PartName;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.ReduceTask;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.EdgeKind;
import dev.jangada.protocol.v1.MapOutcome;
import dev.jangada.protocol.v1.Part;
import dev.jangada.protocol.v1.Plan;
import dev.jangada.protocol.v1.PlanOutline;
import dev.jangada.protocol.v1.ReduceOutcome;
import dev.jangada.protocol.v1.SplitAffinity;
import dev.jangada.protocol.v1.StepNode;
import dev.jangada.protocol.v1.StepSource;
import dev.jangada.storage.PartTree;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.PathFingerprints;
import dev.jangada.worker.job.PlannerStates;
import dev.jangada.worker.local.UntrustedFiles;
import dev.jangada.worker.task.input.AttemptSegments;
import dev.jangada.worker.task.input.CompositeSegments;
import dev.jangada.worker.task.plan.PlanAttempt;
import dev.jangada.worker.task.report.ProgressThrottle;
import dev.jangada.worker.task.report.ResultMessages;
import dev.jangada.worker.task.report.UsageMeter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs an attempt of a job whose tasks a plugin runs. It connects the plugin to the shuffle, the output and the
 * masters. Owned by the attempt's thread.
 */
final class RuntimeTask implements RuntimeAttempt, AutoCloseable {
    private final JobRuntime job;
    private final Assignment assignment;
    private final AttemptRef attempt;
    private final AttemptControl control;
    private final AttemptListener listener;
    private final ProgressThrottle progress;
    private final Path work;
    private @Nullable PartTree files;

    RuntimeTask(JobRuntime job, Assignment assignment, AttemptControl control, AttemptListener listener)
            throws IOException {
        this.job = job;
        this.assignment = assignment;
        this.attempt = assignment.getAttempt();
        this.control = control;
        this.listener = listener;
        this.progress = new ProgressThrottle(attempt, listener);
        this.work = job.makeWork(attempt);
    }

    AttemptOutcome plan() throws IOException, TaskException {
        job.output().prepareDirectory();
        RuntimeJob.Plan plan = job.runtime().plan(this);
        List<byte[]> splits = plan.splits();
        PlanAttempt.sendSplits(attempt, splits, split -> SplitAffinity.getDefaultInstance(), listener);
        StepNode node = StepNode.newBuilder()
                .setEntry(1)
                .setNumber(1)
                .setOperator(plan.reduces() == 0 ? "map" : "map and reduce")
                .addAllOperators(plan.operators())
                .addSources(StepSource.newBuilder().setKind(EdgeKind.INPUT).setBytes(plan.inputBytes()))
                .setLast(true)
                .build();
        return AttemptOutcome.newBuilder()
                .setPlanned(Plan.newBuilder()
                        .setMaps(splits.size())
                        .setReduces(plan.reduces())
                        .setDeterministic(plan.isDeterministic())
                        .setPublishes(true)
                        .setInputBytes(plan.inputBytes())
                        .setInputVersion(plan.inputVersion())
                        .setShared(PlannerStates.encode(
                                Optional.of(PathFingerprints.ofOutput(job.context())),
                                job.stepPlan().encode()))
                        .setOutline(PlanOutline.newBuilder()
                                .setEntry(1)
                                .addBranchMaps(splits.size())
                                .setStep(node.toByteString())))
                .build();
    }

    AttemptOutcome map(UsageMeter usage) throws IOException, TaskException {
        String name = PartName.ofMap(index());
        createFiles(name);
        RuntimeJob.Result result = job.runtime().map(this, assignment.getSplit().toByteArray());
        usage.add(result);
        AttemptOutcome.Builder outcome = AttemptOutcome.newBuilder().putAllCounters(result.counters());
        Optional<Part> part = commitFiles(outcome);
        MapOutcome.Builder mapped = MapOutcome.newBuilder();
        if (job.planned().getReduces() == 0) {
            mapped.setPart(part.orElse(emptyPart(name)));
        } else {
            RunFile run = RunFile.open(result.runFile().orElseThrow());
            job.keep(run.path(), attempt, false);
            usage.kept(run.records());
            mapped.setOutputBytes(run.bytes()).setChecksum(run.checksum());
            part.ifPresent(mapped::setPart);
        }
        return outcome.setMapped(mapped).build();
    }

    AttemptOutcome reduce(AttemptSegments sources, UsageMeter usage)
            throws IOException, TaskException, InterruptedException {
        CounterTally tally = new CounterTally();
        ReduceTask task = new ReduceTask(
                index(), number(), job.planned().getMaps(), job.planned().getReduces());
        ProgressSink fetching = fraction -> progress.progress(fraction / 2);
        try (CompositeSegments remote = sources.ofPartition(index(), assignment.getRequiredVersion());
                ShuffledSegments segments = new ShuffledSegments(
                        task,
                        new ShuffledSegments.Resources(work, 0, fetching, control),
                        Combiners.none(control),
                        tally,
                        KeyComparator.BYTES)) {
            segments.fetchAll(remote);
            String name = PartName.ofReduce(index());
            createFiles(name);
            RuntimeJob.Result result = job.runtime().reduce(this, segments.files());
            usage.add(result);
            AttemptOutcome.Builder outcome =
                    ResultMessages.counted(tally.snapshot()).putAllCounters(result.counters());
            Part part = commitFiles(outcome).orElse(emptyPart(name));
            return outcome.setReduced(
                            ReduceOutcome.newBuilder().setPart(part).setConsumedVersion(sources.consumedVersion()))
                    .build();
        }
    }

    private void createFiles(String name) throws IOException {
        if (job.request().hasOutput()) {
            files = job.output().area().createTree(name, job.privateNumber(number()));
        }
    }

    private Optional<Part> commitFiles(AttemptOutcome.Builder outcome) throws IOException {
        long records = outcome.getCountersOrDefault(Counter.OUTPUT_RECORDS.label(), 0);
        Optional<Part> part =
                files == null ? Optional.empty() : files.commit(records).map(ResultMessages::part);
        part.ifPresent(written -> outcome.putCounters(Counter.OUTPUT_BYTES.label(), written.getBytes()));
        return part;
    }

    /** The masters expect a part from each task of the last stage. This one has no files, so it is never published. */
    private static Part emptyPart(String name) {
        return Part.newBuilder().setName(name).build();
    }

    /** Returns whether a part of such a job has files. */
    static boolean hasFiles(Part part) {
        return part.getName().contains(".");
    }

    @Override
    public int index() {
        return attempt.getIndex();
    }

    @Override
    public int number() {
        return attempt.getNumber();
    }

    @Override
    public Path workDirectory() {
        return work;
    }

    @Override
    public Optional<String> outputDirectory() {
        return Optional.ofNullable(files).map(PartTree::location);
    }

    @Override
    public void progress(double fraction) {
        control.progressed();
        progress.progress(fraction);
    }

    @Override
    public boolean isStopped() {
        return control.isStopped();
    }

    @Override
    public void awaitCommitRight() throws TaskCancelledException {
        listener.requestsCommit(attempt);
        control.awaitCommitRight();
    }

    @Override
    public void close() throws IOException {
        try {
            if (files != null) {
                files.close();
            }
        } finally {
            UntrustedFiles.deleteTree(work);
        }
    }
}
