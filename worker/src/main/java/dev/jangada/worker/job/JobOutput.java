package dev.jangada.worker.job;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.common.ExternalTable;
import dev.jangada.common.TableWrite;
import dev.jangada.common.type.ExternalRows;
import dev.jangada.common.type.SchemaCodec;
import dev.jangada.data.DataSetAddress;
import dev.jangada.data.OutputNesting;
import dev.jangada.data.Schemas;
import dev.jangada.data.Transaction;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.WriteMode;
import dev.jangada.storage.Ancestor;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.MountNamespace;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.external.ExternalCommit;
import dev.jangada.storage.external.ExternalProvider;
import dev.jangada.storage.external.ExternalTarget;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.support.TableTypes;
import dev.jangada.storage.upload.UploadedFiles;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Prepares, publishes and aborts a job's output, which is a directory, some partitions of a table, a named data set or
 * an external table. All state is in the storage.
 */
public final class JobOutput {
    private final JobRequest request;
    private final JobIdentity job;
    private final Function<String, Optional<String>> secrets;

    /** Creates the output. It needs {@code secrets} only to prepare, publish or abort a load of a database. */
    public JobOutput(JobRequest request, JobIdentity job, Function<String, Optional<String>> secrets) {
        this.request = request;
        this.job = job;
        this.secrets = secrets;
    }

    private boolean isExternal() {
        return ExternalTable.isExternal(directory()) && !isRemoval() && !JobLoader.isRuntimeJob(request);
    }

    private ExternalCommit external() throws StorageException {
        ExternalTarget.Request asked = new ExternalTarget.Request(
                ExternalTable.parse(directory()),
                request.getOutput().getFiles().getOverwrite(),
                JobRequests.tables(request.getOutput()).stream()
                        .map(TableWrite::partitions)
                        .findFirst(),
                job,
                JobRequests.workerOptions(request).getStaging(),
                secrets);
        return new ExternalCommit(
                Storages.byPath(), ExternalProvider.of(directory()).target(asked), job);
    }

    /** Prepares an external table. The job's graph depends on it, so this precedes {@link #prepare}. */
    public void prepareExternal() throws StorageException {
        if (isExternal() && !Boolean.getBoolean(MountNamespace.CONFINED_PROPERTY)) {
            external().prepare();
        }
    }

    /** Returns how tasks write for an external table, if the output is one. */
    public Optional<ExternalRows> externalRows() throws StorageException {
        return isExternal() ? Optional.of(external().rows().orElse(ExternalRows.UNSEEN)) : Optional.empty();
    }

    /** Returns the directory in which the parts appear, or an empty string. */
    public String partsDirectory() throws StorageException {
        return isExternal() ? external().partsDirectory() : directory();
    }

    /** Returns the access that attempts need. */
    public Storage.Access attemptAccess() throws StorageException {
        List<String> reads = isExternal() ? List.of(directory(), external().pinFile()) : List.of();
        return area().attemptAccess().plus(new Storage.Access(reads, List.of(), List.of()));
    }

    private Optional<DataSetAddress> dataSet() {
        DataSetRef target = request.getOutput().getDataSet().getTarget();
        return request.getOutput().hasDataSet()
                ? Optional.of(new DataSetAddress(target.getWarehouse(), target.getName()))
                : Optional.empty();
    }

    private String directory() {
        return JobRequests.location(request.getOutput());
    }

    private Transaction transaction() throws StorageException {
        return new Transaction(dataSet().orElseThrow().open(Storages.byPath()), job);
    }

    private boolean replacesPartitions() {
        return request.getOutput().getFiles().getTablesCount() > 0;
    }

    private PartitionOutput partitions() {
        return new PartitionOutput(directory(), job);
    }

    /**
     * Checks that a graph replaces the partitions that the request names. A job that has changed in this would replace
     * a whole table with some of its partitions.
     */
    public void checkTables(JobGraph graph) {
        if (!graph.replacedTables().equals(JobRequests.tables(request.getOutput()))) {
            throw new JobDefinitionException(
                    "the job was submitted with other partitions to replace than its code names: run it as a new job");
        }
    }

    /** Returns the output's name for messages. */
    String displayName() {
        return JobRequests.describe(request.getOutput());
    }

    /** Returns the area to which tasks write. */
    public OutputArea area() throws StorageException {
        if (!request.hasOutput()) {
            return new NoOutput();
        } else if (isExternal()) {
            return external().area();
        } else if (JobLoader.isRuntimeJob(request)) {
            return Storages.byPath().output(directory(), job).withOtherFiles();
        } else if (replacesPartitions()) {
            return partitions().area();
        }
        return dataSet().isPresent() ? transaction().area() : Storages.byPath().output(directory(), job);
    }

    /**
     * Validates and prepares the output. Called once for all steps of the job. A confined executor only validates it,
     * because its worker has called {@link #prepareFromRequest}.
     */
    public void prepare(JobGraph graph, JobInputs inputs, JobInputs.Listing listing) throws StorageException {
        if (graph.writes() && !request.hasOutput()) {
            throw new JobDefinitionException("the job writes output, but has no output path: give --output DIR");
        }
        if (!graph.writes() && request.hasOutput()) {
            throw new JobDefinitionException("the job discards its output, so nothing would be written at "
                    + displayName() + ": leave out --output");
        }
        checkTables(graph);
        Supplier<Schemas> schemas = () -> Schemas.of(graph.outputTypes().orElseThrow());
        if (!Boolean.getBoolean(MountNamespace.CONFINED_PROPERTY)) {
            prepare(schemas, inputs, listing);
        } else if (dataSet().isPresent() && !schemas.get().equals(submittedSchemas())) {
            throw new JobDefinitionException("the job writes " + schemas.get() + " on this worker, but wrote "
                    + submittedSchemas() + " on the client: make its definition the same on every host");
        }
    }

    /** Checks the inputs and prepares the output, without running the job's code. */
    public void prepareFromRequest(Storage storage) throws StorageException {
        if (JobLoader.isRuntimeJob(request)) {
            prepareDirectory();
        } else {
            prepareExternal();
            JobInputs inputs = JobInputs.of(request, PlanCursor.START, storage).outsideDatabases();
            prepare(this::submittedSchemas, inputs, inputs.list());
        }
    }

    private Schemas submittedSchemas() {
        List<String> texts = JobRequests.workerOptions(request).getSchemasList();
        if (texts.size() != 2) {
            throw new JobDefinitionException("the request lacks the schemas of its data set: upgrade the client");
        }
        return new Schemas(SchemaCodec.parse(texts.get(0)), SchemaCodec.parse(texts.get(1)));
    }

    private void prepare(Supplier<Schemas> schemas, JobInputs inputs, JobInputs.Listing listing)
            throws StorageException {
        if (isExternal()) {
            return;
        } else if (dataSet().isPresent()) {
            OutputNesting.check(dataSet().get(), job.principal(), Storages.byPath());
        } else if (request.hasOutput()) {
            OutputNesting.check(directory(), job.principal(), Storages.byPath());
        }
        // Uploaded inputs are not in any storage, so they cannot overlap the output.
        List<String> places = inputs.ofFiles().stream()
                .map(InputPattern::pattern)
                .filter(pattern -> !UploadedFiles.isUploaded(pattern))
                .toList();
        List<InputFile> files = listing.files().stream()
                .filter(file -> !UploadedFiles.isUploaded(file.path()))
                .toList();
        if (dataSet().isPresent()) {
            transaction().checkDisjoint(places, files);
            transaction().prepare(mode(dataSet().get(), listing), schemas.get());
        } else if (replacesPartitions()) {
            boolean readsTable = Storages.overlap(places, files, directory());
            partitions().prepare(JobRequests.tables(request.getOutput()), inputs, listing.files(), readsTable);
        } else if (request.hasOutput()) {
            try {
                inputs.storage().checkDisjoint(places, files, directory());
                prepareArea(request.getOutput().getFiles().getOverwrite());
            } catch (StorageException e) {
                throw partitions().withAdvice(e, request.getOutput().getFiles().getOverwrite());
            }
        }
    }

    /**
     * Prepares the directory, unless it holds what a later job has published. The masters run the jobs of one path in
     * order, so only a job that a recovery has brought back can find that.
     */
    private void prepareArea(boolean overwrite) throws StorageException {
        partitions().settle(overwrite);
        Optional<String> newer = overwrite ? publisher().flatMap(this::refusalIfLater) : Optional.empty();
        if (newer.isPresent()) {
            throw StorageException.permanent(newer.get());
        }
        area().prepare(overwrite);
    }

    private Optional<JobIdentity> publisher() throws StorageException {
        return Storages.byPath().ancestors(directory()).get(0).publisher();
    }

    private Optional<String> refusalIfLater(JobIdentity other) {
        return other.cluster().equals(job.cluster()) && job.isBeforeJobWithTag(other.tag())
                ? Optional.of("The output " + displayName() + " was published by " + other.job()
                        + ", which was submitted after " + job.job()
                        + ". A job does not replace newer data: to replace it, submit the job again.")
                : Optional.empty();
    }

    /**
     * Explains a missing staging directory, if the output shows that this job or a later one has finished. The masters
     * forget that in a recovery.
     */
    public Optional<String> whyFinished() {
        try {
            Optional<JobIdentity> publisher =
                    request.getOutput().hasFiles() && !replacesPartitions() ? publisher() : Optional.empty();
            return publisher.filter(job::equals).isPresent()
                    ? Optional.of("The output " + displayName()
                            + " names this job, so it may have been published before the masters"
                            + " were recovered. Check it with jangada output verify: if it is complete,"
                            + " nothing is left to do.")
                    : publisher.flatMap(this::refusalIfLater);
        } catch (StorageException e) {
            return Optional.empty(); // The caller then reports the missing directory.
        }
    }

    /** Prepares the output of a job whose inputs only its plugin knows. */
    public void prepareDirectory() throws StorageException {
        if (request.hasOutput() && !Boolean.getBoolean(MountNamespace.CONFINED_PROPERTY)) {
            OutputNesting.check(directory(), job.principal(), Storages.byPath());
            area().prepare(false);
        }
    }

    private Transaction.Mode mode(DataSetAddress target, JobInputs.Listing read) {
        WriteMode mode = request.getOutput().getDataSet().getMode();
        if (mode == WriteMode.APPEND) {
            return read.dataSets().containsKey(target.name()) ? Transaction.Mode.UPDATE : Transaction.Mode.APPEND;
        }
        return mode == WriteMode.REPLACE ? Transaction.Mode.REPLACE : Transaction.Mode.CREATE;
    }

    /** Publishes the output, and returns the counters that say what has happened to its partitions. */
    public Map<String, Long> publish(List<PartSummary> winners) throws StorageException {
        String definition = JobRequests.describe(request.getProgram());
        if (dataSet().isPresent()) {
            transaction().publish(new Manifest(job, definition, winners));
            return Map.of();
        } else if (isExternal()) {
            return external().publish(new Manifest(job, definition, winners));
        }
        OutputArea area = area();
        Manifest manifest = new Manifest(job, definition, winners, TableTypes.collect(area, winners));
        if (replacesPartitions()) {
            return partitions().publish(manifest);
        } else if (request.getOutput().hasFiles() && !JobLoader.isRuntimeJob(request)) {
            return partitions()
                    .publishWhole(area, manifest, request.getOutput().getFiles().getOverwrite());
        }
        area.publish(manifest);
        return Map.of();
    }

    /** Returns whether the job only removes its output and runs no program. */
    public boolean isRemoval() {
        return request.getProgram().hasRemoval();
    }

    /** Checks that the output exists and that the job's user may remove it. Deletes nothing. */
    public void prepareRemoval() throws StorageException {
        if (!request.hasOutput()) {
            throw new JobDefinitionException(
                    "nothing was named to remove: use jangada output remove or jangada data remove");
        }
        if (dataSet().isPresent()) {
            transaction().prepareRemoval();
            return;
        }
        if (partitions().prepareRemoval()) {
            return;
        }
        List<Ancestor> ancestors = Storages.byPath().ancestors(directory());
        // A killed job or removal can leave parts without a manifest.
        if (ancestors.get(0).publisher().isEmpty() && !area().repair()) {
            throw StorageException.permanent(ancestors.stream()
                    .filter(above -> above.publisher().isPresent())
                    .findFirst()
                    .map(whole -> directory() + " is part of the output " + whole.path()
                            + ", which can only be removed as a whole.")
                    .orElse("There is no output of a job at " + directory() + ": name the directory that holds "
                            + OutputArea.MANIFEST + "."));
        }
        prepareArea(true);
    }

    /**
     * Removes the output or data set.
     *
     * @param isRetry whether an earlier attempt may have finished the removal
     * @return the counters that say which partitions of a table it has dropped
     */
    public Map<String, Long> remove(boolean isRetry) throws StorageException {
        Optional<Map<String, Long>> dropped =
                dataSet().isPresent() ? Optional.empty() : partitions().remove();
        boolean wasPrepared =
                dropped.isPresent() || (dataSet().isPresent() ? transaction().remove() : area().remove());
        if (!wasPrepared && !isRetry) {
            throw StorageException.permanent("Cannot remove " + displayName()
                    + ": this worker does not see the same files as the worker that planned the removal;"
                    + " the path must be on storage that all workers share.");
        }
        return dropped.orElse(Map.of());
    }

    /**
     * Discards unpublished data, and returns whether the output had been published. For a removal, returns false if the
     * output still exists. Otherwise it returns empty, because a worker that cannot see the storage would not find the
     * output either.
     */
    public Optional<Boolean> abort() throws StorageException {
        if (isExternal()) {
            return external().abort();
        } else if (replacesPartitions()) {
            return Optional.of(partitions().abort());
        }
        boolean isPublished = dataSet().isPresent() ? transaction().abort() : area().abort();
        Optional<Boolean> ofPartition =
                isRemoval() && dataSet().isEmpty() ? partitions().abortRemoval() : Optional.empty();
        if (ofPartition.isPresent()) {
            return ofPartition;
        }
        if (!isRemoval()) {
            return Optional.of(isPublished);
        }
        boolean exists = dataSet().isPresent()
                ? transaction().dataSetExists()
                : publisher().isPresent();
        return exists ? Optional.of(false) : Optional.empty();
    }
}
