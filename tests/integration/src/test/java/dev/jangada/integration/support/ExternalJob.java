package dev.jangada.integration.support;

import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.common.ExternalTable;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.external.ExternalCommit;
import dev.jangada.storage.external.ExternalProvider;
import dev.jangada.storage.external.ExternalTarget;
import dev.jangada.storage.routing.Storages;
import dev.jangada.tables.model.RowTarget;
import dev.jangada.tables.model.Shape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Does what the attempts of one job do to an external table with a column {@code id}, without a cluster.
 *
 * @param overwrites whether the job has {@code --overwrite}
 */
public record ExternalJob(JobIdentity identity, boolean overwrites, Path warehouse) {
    private static final AtomicInteger JOBS = new AtomicInteger();
    private static final Shape.Struct ROWS =
            Shape.Struct.ofArrays(List.of(Shape.Field.of("id", Shape.Scalar.of(Primitive.LONG))));

    public ExternalJob(boolean overwrites, Path warehouse) {
        this(new JobIdentity("cluster", "test", "job-" + JOBS.incrementAndGet()), overwrites, warehouse);
    }

    /** Returns the view of a process that reaches the table at a location. */
    public ExternalCommit at(String location) throws StorageException {
        ExternalTarget.Request request = new ExternalTarget.Request(
                ExternalTable.parse(location),
                overwrites,
                Optional.empty(),
                identity,
                warehouse.toString(),
                _ -> Optional.empty());
        return new ExternalCommit(
                Storages.byPath(), ExternalProvider.of(location).target(request), identity);
    }

    /** Prepares the output and writes a part for each id. Returns what the masters would commit. */
    public Manifest write(String location, long... ids) throws IOException {
        ExternalCommit commit = at(location);
        commit.prepare();
        RowTarget target = (RowTarget) commit.rows().orElseThrow();
        List<PartSummary> parts = new ArrayList<>();
        for (long id : ids) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (WriteFormat.Writer<Object> rows =
                    target.encoding(ROWS, List.of()).open(bytes)) {
                rows.write(new Object[] {id});
            }
            try (PartWriter part = commit.area().createPart("part-m-0000" + parts.size() + target.extension(), 0)) {
                part.write(bytes.toByteArray(), 0, bytes.size());
                parts.add(part.commit(1));
            }
        }
        return new Manifest(identity, "test", parts);
    }
}
