package dev.jangada.client.internal.shipping;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.RecordType;
import dev.jangada.api.type.Type;
import dev.jangada.client.InvalidJobException;
import dev.jangada.client.JangadaException;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import dev.jangada.client.OutputPart;
import dev.jangada.client.ResultUnavailableException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.common.Checksums;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.common.type.SchemaCodec;
import dev.jangada.data.Warehouse;
import dev.jangada.planner.graph.ResultFormat;
import dev.jangada.protocol.JobRequests;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.ResultPaths;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/**
 * Brings the output of a job back to the client. The job writes an ordinary output in {@link ResultFormat}, so it
 * survives the same failures as any other. That output is in a temporary directory for an embedded cluster, and
 * otherwise in the warehouse, from where workers serve it. It is deleted after use, unless the user gave a token. Not
 * thread-safe.
 */
public final class ReturnedOutput implements AutoCloseable {

    private final String location;
    private final boolean isEmbedded;
    private final long limit;
    private final String secret;
    private final boolean isKept;

    private ReturnedOutput(String location, boolean isEmbedded, long limit, String secret, boolean isKept) {
        this.location = location;
        this.limit = limit;
        this.isEmbedded = isEmbedded;
        this.secret = secret;
        this.isKept = isKept;
    }

    /**
     * Chooses the place of the output. On a cluster it follows from the token, so that a repeated call finds the
     * records. It also depends on the user's key, because others can guess a token.
     *
     * @param cluster empty for an embedded cluster
     * @param warehouse called only for a remote cluster
     * @param limit each task returns at most this many records, and counts the others
     */
    public static ReturnedOutput create(
            Optional<MasterAddresses> cluster, Token token, Supplier<Warehouse> warehouse, long limit) {
        if (cluster.isPresent()) {
            String purpose = "result " + token.text();
            String secret = cluster.get()
                    .security()
                    .credentials()
                    .map(own -> own.secretFor(purpose))
                    .orElse(purpose);
            return new ReturnedOutput(warehouse.get().location(), false, limit, secret, token.isGiven());
        }
        try {
            String directory = Files.createTempDirectory("jangada-result-").toString();
            return new ReturnedOutput(directory, true, limit, ResultPaths.newSecret(), false);
        } catch (IOException e) {
            throw new ResultUnavailableException(
                    "cannot create a temporary directory for the result: " + e.getMessage(), false, e);
        }
    }

    /** Returns the job with its output redirected. Pack it with {@link #submission}. */
    public Job redirect(Job job) {
        return job.output(ResultPaths.output(location, secret)).holdFor(Duration.ZERO);
    }

    /** Validates and packs a redirected job, like {@link JobSubmission#of}. */
    public JobSubmission submission(Job redirected, Supplier<Warehouse> warehouse) {
        return JobSubmission.of(JobSettings.of(redirected), isEmbedded, warehouse, OptionalLong.of(limit));
    }

    /**
     * Reads the parts of a successful job until it has enough encodings: one for each record, or two for each pair. It
     * then starts the removal of a remote output. If the leader is lost, the output stays for a retry with the token.
     */
    public List<Utf8> fetch(MasterClient masters, JobStatus end, long enough) {
        try {
            if (end.summarized().isPresent()) {
                throw new ResultUnavailableException(
                        end.id()
                                + " has succeeded, but the masters no longer keep the list of its parts: run it"
                                + " again with a new token",
                        false,
                        null);
            }
            if (end.outputBytes() > ResultFormat.MAX_BYTES && enough == Long.MAX_VALUE) {
                removeRemote(masters);
                throw new ResultUnavailableException(ResultFormat.TOO_LARGE, false, null);
            }
            Storage storage = isEmbedded ? Storages.byPath() : throughCluster(masters);
            List<Utf8> encodings = new ArrayList<>();
            for (OutputPart part : end.parts()) {
                if (part.bytes() > 0 && encodings.size() < enough) {
                    byte[] bytes = read(storage, part);
                    encodings.addAll(ResultFormat.encodings(bytes, 0, bytes.length));
                }
            }
            removeRemote(masters);
            return encodings;
        } catch (StorageException e) {
            removeRemote(masters);
            throw new ResultUnavailableException(
                    end.id() + " has succeeded, but its result cannot be read: " + e.getMessage(), e.retryable(), e);
        }
    }

    private Storage throughCluster(MasterClient masters) throws StorageException {
        var leader = PathComparison.leaderOf(masters);
        PathComparison survey = PathComparison.waitingForWorkers(leader);
        if (survey.choose(
                        survey.directory(Storages.isLocal(location) ? ResultPaths.output(location, secret) : "/"), true)
                .workers()
                .isEmpty()) {
            throw StorageException.temporary("No worker answers: see jangada status, and run the job again.", null);
        }
        return new ClusterStorage(leader, survey.responsive(), secret);
    }

    private byte[] read(Storage storage, OutputPart part) throws StorageException {
        byte[] bytes = new byte[(int) Math.min(part.bytes(), ResultFormat.MAX_BYTES)];
        String path = ResultPaths.output(location, secret) + "/" + part.name();
        try (ReadableFile file = storage.open(path)) {
            file.expect(0, bytes.length);
            file.readFully(0, bytes, 0, bytes.length);
        }
        if (Checksums.crc32c(bytes) != (int) part.crc32c()) {
            throw StorageException.permanent(
                    part.name() + " has a wrong checksum: check the storage, and run the job again.");
        }
        return bytes;
    }

    /**
     * Submits the removal without waiting for it. A failure leaves a directory behind, and does not affect the result.
     */
    private void removeRemote(MasterClient masters) {
        if (isEmbedded || isKept) {
            return;
        }
        String output = ResultPaths.output(location, secret);
        try {
            masters.submit(
                    UUID.randomUUID().toString(),
                    SharedPathCheck.checkRemoval(masters, JobRequests.removal(JobRequests.files(output, false))),
                    Map.of());
        } catch (JangadaException e) {
            LoggerFactory.getLogger(ReturnedOutput.class)
                    .warn(
                            "cannot remove the temporary output {}: {}; use jangada output remove",
                            output,
                            e.getMessage());
        }
    }

    /**
     * Returns the function that creates a client's objects from the encodings. A pair becomes a record with two
     * components.
     *
     * @throws InvalidJobException if the class does not fit the job's output
     */
    public static <R> Function<List<Utf8>, List<R>> decoder(ElementTypes types, Class<R> result) {
        if (types.keyType().isEmpty()) {
            Function<Utf8, ?> record = decoder(types.valueType(), result, "records");
            return all -> all.stream().map(record).map(result::cast).toList();
        }
        RecordComponent[] components = result.getRecordComponents();
        if (components == null || components.length != 2) {
            throw mismatch("the job writes pairs of " + types.keyType().get().name() + " and "
                    + types.valueType().name() + ": collect them as a record with two components");
        }
        Function<Utf8, ?> key = decoder(types.keyType().get(), components[0].getType(), "keys");
        Function<Utf8, ?> value = decoder(types.valueType(), components[1].getType(), "values");
        RecordType<?> pairs = Type.record(result.asSubclass(Record.class));
        return all -> IntStream.range(0, all.size() / 2)
                .mapToObj(i -> result.cast(pairs.construct(key.apply(all.get(2 * i)), value.apply(all.get(2 * i + 1)))))
                .toList();
    }

    private static Function<Utf8, ?> decoder(Type<?> written, Class<?> wanted, String what) {
        try {
            Type<?> type = Type.of(wanted);
            if (type == written || SchemaCodec.of(type).matches(SchemaCodec.of(written))) {
                return Encoding.decoder(type);
            }
        } catch (JobDefinitionException e) {
            throw mismatch(String.valueOf(e.getMessage()));
        }
        throw mismatch("the job writes " + what + " of type " + written.name() + ", which cannot be collected as "
                + wanted.getSimpleName() + ": pass a class with the same components");
    }

    private static InvalidJobException mismatch(String message) {
        return new InvalidJobException(InvalidJobException.Fault.REQUEST, message, null);
    }

    @Override
    public void close() {
        try {
            if (isEmbedded) {
                FileTrees.delete(Path.of(location));
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(ReturnedOutput.class).warn("cannot delete {}: {}", location, e.getMessage());
        }
    }
}
