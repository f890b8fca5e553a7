package dev.jangada.protocol;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.api.Priority;
import dev.jangada.common.DataSetNames;
import dev.jangada.common.ExternalTable;
import dev.jangada.common.TableWrite;
import dev.jangada.protocol.v1.DataSetOutput;
import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.FilesOutput;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobPriority;
import dev.jangada.protocol.v1.JobProgram;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.JobRequestOrBuilder;
import dev.jangada.protocol.v1.JvmDefaults;
import dev.jangada.protocol.v1.Nothing;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.RerunJobRequest;
import dev.jangada.protocol.v1.WorkerOptions;
import dev.jangada.protocol.v1.WriteMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Builds and reads the parts of a {@link JobRequest}. Descriptions are for people, and no code parses them. */
public final class JobRequests {
    /** The label of a job that was run again. Its value is the id of the first run, whose token follows it. */
    public static final String RERUN_LABEL = "rerun-of";

    private JobRequests() {}

    /** Returns the program that a class defines. */
    public static JobProgram ofClass(String className) {
        return JobProgram.newBuilder().setClassName(className).build();
    }

    /** Returns a built-in program, such as {@code wordcount}. */
    public static JobProgram builtIn(String name) {
        return JobProgram.newBuilder().setBuiltIn(name).build();
    }

    /** Returns an output directory. */
    public static OutputTarget files(String path, boolean overwrite) {
        return OutputTarget.newBuilder()
                .setFiles(FilesOutput.newBuilder().setPath(path).setOverwrite(overwrite))
                .build();
    }

    /** Returns a directory of whose tables a job replaces some partitions. */
    public static OutputTarget partitions(String path, List<TableWrite> tables) {
        FilesOutput.Builder files = FilesOutput.newBuilder().setPath(path);
        tables.forEach(table -> files.addTablesBuilder().setName(table.name()).addAllPartitions(table.partitions()));
        return OutputTarget.newBuilder().setFiles(files).build();
    }

    /** Returns the tables of which a job replaces some partitions. It has none if it writes a whole output. */
    public static List<TableWrite> tables(OutputTarget output) {
        return output.getFiles().getTablesList().stream()
                .map(table -> new TableWrite(table.getName(), table.getPartitionsList()))
                .toList();
    }

    /**
     * Returns whether a change at a path makes the result of a job stale. It does not in a table that the job itself
     * changes, and a database cannot tell whether it has changed.
     */
    public static boolean isWatched(String path, OutputTarget output) {
        String written = output.getFiles().getPath();
        if (ExternalTable.isExternal(path)) {
            return !ExternalTable.isInDatabase(path)
                    && !(ExternalTable.isExternal(written)
                            && asDirectory(ExternalTable.tableOf(path))
                                    .startsWith(asDirectory(ExternalTable.tableOf(written))));
        }
        return output.getFiles().getTablesCount() == 0 || !asDirectory(path).startsWith(asDirectory(written));
    }

    /** Returns the external tables that a job reads or writes. */
    public static List<String> externalTables(JobRequest request) {
        return Stream.concat(
                        request.getInputsList().stream().map(JobRequests::location),
                        Stream.of(location(request.getOutput())))
                .filter(ExternalTable::isExternal)
                .toList();
    }

    /** Returns the names of the secrets that hold the passwords of a job's external tables. */
    public static List<String> passwords(JobRequest request) {
        return externalTables(request).stream()
                .flatMap(location -> ExternalTable.secretOf(location).stream())
                .distinct()
                .toList();
    }

    /** Returns one spelling of a path, which ends with a slash. */
    public static String asDirectory(String path) {
        return path.replaceFirst("^s3a:", "s3:").replaceFirst("/*$", "/");
    }

    /** Returns the output that is written to a named data set. */
    public static OutputTarget dataSet(String warehouse, String name, WriteMode mode) {
        return OutputTarget.newBuilder()
                .setDataSet(DataSetOutput.newBuilder()
                        .setTarget(
                                DataSetRef.newBuilder().setWarehouse(warehouse).setName(name))
                        .setMode(mode))
                .build();
    }

    /**
     * Returns the request for a job that removes an output or a data set. Its plan task checks the owner, and its
     * publish task deletes the files. Masters treat it like any other job, so they refuse it while another job writes
     * there.
     */
    public static JobRequest removal(OutputTarget output) {
        return JobRequest.newBuilder()
                .setName("remove")
                .setProgram(JobProgram.newBuilder().setRemoval(Nothing.getDefaultInstance()))
                .setSubmitter(System.getProperty("user.name", ""))
                .setOutput(output)
                .build();
    }

    /**
     * Returns the fingerprint of a request: a hash of everything but its submitter, labels and priority. It is never 0.
     */
    public static long fingerprint(JobRequest request) {
        // A command that is repeated from another shell may have another locale.
        return fingerprint(changeWorkerOptions(request.toBuilder(), WorkerOptions.Builder::clearDefaults)
                .clearSubmitter()
                .clearLabels()
                .clearPriority()
                .build()
                .toByteArray());
    }

    /** Returns the default time zone and locales of this JVM. */
    public static JvmDefaults defaultsOfThisJvm() {
        return JvmDefaults.newBuilder()
                .setTimeZone(TimeZone.getDefault().getID())
                .setLocale(Locale.getDefault().toLanguageTag())
                .setFormatLocale(Locale.getDefault(Locale.Category.FORMAT).toLanguageTag())
                .build();
    }

    /** Returns the fingerprint of a request to run a job again. */
    public static long fingerprint(RerunJobRequest request) {
        return fingerprint("rerun " + request.getJob() + " " + request.getOverwrite());
    }

    /** Returns the fingerprint of a job that this text describes. */
    public static long fingerprint(String description) {
        return fingerprint(description.getBytes(StandardCharsets.UTF_8));
    }

    private static long fingerprint(byte[] bytes) {
        return UUID.nameUUIDFromBytes(bytes).getLeastSignificantBits(); // Its highest bit is always set.
    }

    public static JobPriority encode(Priority priority) {
        return JobPriority.valueOf(priority.name());
    }

    /**
     * Decodes a priority. An unspecified one is normal.
     *
     * @throws IllegalArgumentException if it is unknown
     */
    public static Priority decode(JobPriority priority) {
        return priority == JobPriority.JOB_PRIORITY_UNSPECIFIED ? Priority.NORMAL : Priority.valueOf(priority.name());
    }

    /** Decodes the options for workers. The leader has refused any request in which they are malformed. */
    public static WorkerOptions workerOptions(JobRequestOrBuilder request) {
        return workerOptions(request.getWorkerOptions());
    }

    /**
     * Decodes the options for workers.
     *
     * @throws IllegalArgumentException if the bytes are malformed
     */
    public static WorkerOptions workerOptions(ByteString encoded) {
        try {
            return WorkerOptions.parseFrom(encoded);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("worker_options is not an encoded WorkerOptions message", e);
        }
    }

    /** Changes the options for workers in a request, and returns the request. */
    public static JobRequest.Builder changeWorkerOptions(
            JobRequest.Builder request, Consumer<WorkerOptions.Builder> change) {
        WorkerOptions.Builder options = workerOptions(request).toBuilder();
        change.accept(options);
        return request.setWorkerOptions(options.build().toByteString());
    }

    /** Returns how many of a job's artifacts are jars. Its shipped files follow, and then its uploaded inputs. */
    public static int jarCount(int artifacts, WorkerOptions options) {
        return artifacts - (options.getShipsFiles() ? 1 : 0) - options.getUploadArtifacts();
    }

    /** Returns the directory that holds an output, or an empty string if the job has none. */
    public static String location(OutputTarget output) {
        return switch (output.getOutputCase()) {
            case FILES -> output.getFiles().getPath();
            case DATA_SET -> location(output.getDataSet().getTarget());
            case RESULT -> output.getResult().getPath();
            case OUTPUT_NOT_SET -> "";
        };
    }

    /** Returns the path or glob of an input, or the directory of its data set. */
    public static String location(InputPath input) {
        return input.hasDataSet() ? location(input.getDataSet()) : input.getPath();
    }

    /** Returns the directory of a data set. */
    public static String location(DataSetRef dataSet) {
        return dataSet.getWarehouse() + "/" + dataSet.getName();
    }

    /** Describes an output, as in {@code /data/counts} or {@code data:counts in /warehouse}. */
    public static String describe(OutputTarget output) {
        DataSetRef dataSet = output.getDataSet().getTarget();
        return output.hasDataSet()
                ? DataSetNames.PREFIX + dataSet.getName() + " in " + dataSet.getWarehouse()
                : location(output);
    }

    /**
     * Describes a program, as in {@code com.example.TopUsers} or {@code builtin:wordcount}. Manifests record this text.
     */
    public static String describe(JobProgram program) {
        return switch (program.getProgramCase()) {
            case CLASS_NAME, PROGRAM_NOT_SET -> program.getClassName();
            case BUILT_IN -> "builtin:" + program.getBuiltIn();
            case REMOVAL -> "removal";
            case RUNTIME -> "runtime:" + program.getRuntime();
        };
    }
}
