package dev.jangada.worker.job;

import dev.jangada.common.ExternalTable;
import dev.jangada.data.DataSetAddress;
import dev.jangada.data.Snapshot;
import dev.jangada.data.Version;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.InputNames;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.upload.UploadedFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The inputs of a job. All steps read one version of each named data set, which the plan cursor holds, and the files of
 * the {@link JobListing}.
 */
public final class JobInputs {

    /** The inputs, with the names that the job's definition uses for them. */
    private final List<InputPattern> patterns;

    /** The storage to read them from. */
    private final Storage storage;

    public JobInputs(List<InputPattern> patterns, Storage storage) {
        this.patterns = patterns;
        this.storage = storage;
    }

    public List<InputPattern> patterns() {
        return patterns;
    }

    public Storage storage() {
        return storage;
    }

    /** Returns the inputs of a job. Once the job has started, {@code at} holds the versions of its data sets. */
    public static JobInputs of(JobRequest request, InputNames names, PlanCursor at, Storage storage) {
        List<InputPath> given = request.getInputsList();
        names.checkParsed(
                "the job",
                given.stream()
                        .map(each -> new InputNames.Input(each.getName(), each.getDisplayName()))
                        .toList());
        return of(request, at, storage);
    }

    /** Returns the inputs without comparing their names with the job's definition. */
    static JobInputs of(JobRequest request, PlanCursor at, Storage storage) {
        List<InputPattern> patterns = new ArrayList<>();
        for (InputPath each : request.getInputsList()) {
            DataSetRef named = each.getDataSet();
            Optional<DataSetAddress> dataSet = each.hasDataSet()
                    ? Optional.of(new DataSetAddress(named.getWarehouse(), named.getName()))
                    : Optional.empty();
            long version =
                    dataSet.map(address -> at.versions().get(address.name())).orElse(0L);
            patterns.add(new InputPattern(
                    each.getName(), JobRequests.location(each), each.getDisplayName(), dataSet, version));
        }
        return new JobInputs(patterns, storage);
    }

    /**
     * The result of listing the inputs.
     *
     * @param files the input files
     * @param dataSets the version of each input data set, by name
     */
    public record Listing(List<InputFile> files, Map<String, Version> dataSets) {
        /** Returns the number of files, including the parts of data sets. */
        public int count() {
            return files.size()
                    + dataSets.values().stream().mapToInt(Version::parts).sum();
        }

        public long bytes() {
            return files.stream().mapToLong(InputFile::length).sum()
                    + dataSets.values().stream().mapToLong(Version::bytes).sum();
        }

        /** Returns a copy in which each file occurs once, even if several inputs include it. */
        public Listing distinct() {
            Map<String, InputFile> once = new TreeMap<>();
            files.forEach(file -> once.putIfAbsent(file.identity(), file));
            return new Listing(List.copyOf(once.values()), dataSets);
        }

        /** Returns the version by which a client tells later whether the inputs have changed; see FindJobResponse. */
        public long version(OutputTarget output) {
            String written = output.getDataSet().getTarget().getName();
            return InputFile.versionSum(files.stream()
                            .filter(file -> !UploadedFiles.isUploaded(file.path()))
                            .filter(file -> JobRequests.isWatched(
                                    ExternalTable.isExternal(file.displayName()) ? file.displayName() : file.path(),
                                    output))
                            .toList())
                    + dataSets.entrySet().stream()
                            .filter(dataSet -> !dataSet.getKey().equals(written))
                            .mapToLong(dataSet -> dataSet.getValue().changed())
                            .sum();
        }

        /** Returns the initial plan cursor of a job with these inputs. */
        public PlanCursor start(int reduces, JobGraph graph) {
            SortedMap<String, Long> versions = new TreeMap<>();
            dataSets.forEach((name, version) -> versions.put(name, version.id()));
            return PlanCursor.START.started(reduces, graph.fingerprint()).withVersions(versions);
        }
    }

    public Listing list() throws StorageException {
        return new Listing(files(), dataSets());
    }

    /** Returns the inputs that can be listed before the output is prepared, which those in a database cannot. */
    public JobInputs outsideDatabases() {
        return new JobInputs(
                patterns.stream()
                        .filter(input -> !ExternalTable.isInDatabase(input.pattern()))
                        .toList(),
                storage);
    }

    /** Returns the inputs that name files rather than data sets. */
    public List<InputPattern> ofFiles() {
        return patterns.stream().filter(input -> input.dataSet().isEmpty()).toList();
    }

    private List<InputFile> files() throws StorageException {
        List<InputFile> files = new ArrayList<>();
        for (InputPattern input : ofFiles()) {
            files.addAll(storage.list(input.pattern(), input.displayName()));
        }
        return files;
    }

    public Map<String, Version> dataSets() throws StorageException {
        Map<String, Version> versions = new TreeMap<>();
        for (InputPattern input : patterns) {
            if (input.dataSet().isPresent()) {
                Snapshot snapshot = input.snapshot(storage);
                versions.put(snapshot.name(), snapshot.version());
            }
        }
        return versions;
    }
}
