package dev.jangada.storage.external;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.common.OutputNames;
import dev.jangada.common.PartitionNote;
import dev.jangada.common.type.ExternalRows;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Leads one job's output to its {@link ExternalTarget}. Tasks write an ordinary output in the job's directory. Its
 * publication is the point after which a publisher may reach the target. All state is in the storage and the target.
 */
public final class ExternalCommit {
    private final Storage storage;
    private final ExternalTarget target;
    private final JobIdentity job;

    public ExternalCommit(Storage storage, ExternalTarget target, JobIdentity job) {
        this.storage = storage;
        this.target = target;
        this.job = job;
    }

    private String directory() throws StorageException {
        return target.directory() + "/" + job.tag();
    }

    /** Returns the file that holds the state of the table at the job's start. Tasks read it. */
    public String pinFile() throws StorageException {
        return directory() + "/_pin";
    }

    /** Returns the ordinary output. */
    public String partsDirectory() throws StorageException {
        return directory() + "/parts";
    }

    private MetadataStore files() throws StorageException {
        return storage.metadata(directory());
    }

    private Optional<String> pin() throws StorageException {
        return files().read(pinFile()).map(bytes -> new String(bytes, UTF_8));
    }

    private String requirePin() throws StorageException {
        Optional<String> pin = pin();
        if (pin.isEmpty()) {
            throw StorageException.permanent("The file " + pinFile() + " is missing: the job has ended, or this"
                    + " worker does not share that directory with the others.");
        }
        return pin.get();
    }

    /** Returns the area to which tasks write. */
    public OutputArea area() throws StorageException {
        return storage.output(partsDirectory(), job);
    }

    /** Pins the state of the table, and makes the area ready. A repeated call keeps the first pin. */
    public void prepare() throws StorageException {
        if (pin().isEmpty()) {
            files().create(pinFile(), target.pin().getBytes(UTF_8));
        }
        area().prepare(false);
    }

    /** Returns how tasks write their parts, or empty before {@link #prepare}. */
    public Optional<ExternalRows> rows() throws StorageException {
        Optional<String> pin = pin();
        return pin.isEmpty() ? Optional.empty() : Optional.of(target.rows(pin.get()));
    }

    /** Commits the parts, and returns counters for the summary. May be repeated, also by several publishers at once. */
    public Map<String, Long> publish(Manifest committed) throws StorageException {
        if (!target.hasCommitted()) {
            try {
                String pin = requirePin();
                area().publish(committed);
                target.commit(load(pin));
            } catch (StorageException e) {
                // Another publisher may have committed, and deleted the parts.
                if (e.retryable() || !target.hasCommitted()) {
                    throw e;
                }
            }
        }
        Map<String, Long> counters = finish();
        target.changes().forEach(change -> change.note(counters));
        return counters;
    }

    private List<PartSummary> published() throws StorageException {
        return storage.table(partsDirectory()).manifest("").map(Manifest::parts).orElse(List.of());
    }

    private ExternalTarget.Load load(String pin) throws StorageException {
        Optional<Manifest> manifest = storage.table(partsDirectory()).manifest("");
        if (manifest.isEmpty()) { // A replacement without its parts would empty the table.
            throw StorageException.permanent("The parts in " + partsDirectory() + " are missing: run the job again.");
        }
        List<PartSummary> rows = manifest.get().parts().stream()
                .filter(part -> !isRejected(part))
                .toList();
        return new ExternalTarget.Load(pin, partsDirectory(), rows);
    }

    private static boolean isRejected(PartSummary part) {
        return part.name().startsWith(OutputNames.REJECTS + "/");
    }

    /** Deletes what the table does not need after the commit. Rejected records stay for the user. */
    private Map<String, Long> finish() throws StorageException {
        List<PartSummary> parts = published();
        long rejected = parts.stream()
                .filter(ExternalCommit::isRejected)
                .mapToLong(PartSummary::records)
                .sum();
        Map<String, Long> counters = new TreeMap<>();
        if (rejected > 0) {
            PartitionNote.addRejects(partsDirectory() + "/" + OutputNames.REJECTS, rejected, counters);
        }
        if (!target.keepsParts() && rejected == 0) {
            files().delete(directory());
        } else if (!target.keepsParts()) {
            for (PartSummary part :
                    parts.stream().filter(each -> !isRejected(each)).toList()) {
                files().delete(partsDirectory() + "/" + part.name());
            }
        }
        return counters;
    }

    /**
     * Ends a job that has not reported its commit.
     *
     * @return whether the table holds the commit; empty if that could not be checked
     * @throws StorageException if a publisher may still commit. Nothing is deleted then
     */
    public Optional<Boolean> abort() throws StorageException {
        Optional<String> pin;
        try {
            pin = pin();
        } catch (StorageException e) {
            if (e.retryable()) {
                throw e;
            }
            return Optional.empty(); // The job has failed for the same reason, such as an unknown catalog.
        }
        boolean mayHaveBegun = area().abort() && pin.isPresent();
        boolean isCommitted;
        try {
            isCommitted = target.hasCommitted() || (mayHaveBegun && target.settle(load(pin.orElseThrow())));
        } catch (StorageException e) {
            if (mayHaveBegun) {
                throw e;
            }
            return Optional.empty(); // The masters know whether a publisher has run, and warn only then.
        }
        if (isCommitted) {
            finish();
        } else if (pin.isPresent()) {
            files().delete(directory());
        }
        return isCommitted || pin.isPresent() ? Optional.of(isCommitted) : Optional.empty();
    }
}
