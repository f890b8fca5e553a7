package dev.jangada.client.internal.shipping;

import dev.jangada.client.NoLeaderException;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.data.Warehouse;
import dev.jangada.protocol.v1.QueryStorageRequest;
import dev.jangada.protocol.v1.QueryStorageResponse;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fingerprint.DirectoryFingerprint;
import dev.jangada.storage.routing.Storages;
import java.util.Optional;
import java.util.function.Function;

/**
 * Chooses how a client reads named data sets: directly if it shares the storage with the workers, and otherwise through
 * the cluster.
 */
public final class WarehouseAccess {
    private final Function<QueryStorageRequest, QueryStorageResponse> leader;
    private PathComparison survey;
    private final Warehouse warehouse;
    private final Optional<String> dataSet;

    private WarehouseAccess(MasterClient masters, Warehouse warehouse, Optional<String> dataSet) {
        this.leader = PathComparison.leaderOf(masters);
        this.survey = PathComparison.waitingForWorkers(leader);
        this.warehouse = warehouse;
        this.dataSet = dataSet;
    }

    /**
     * Returns the warehouse to read from. It is usable while {@code masters} is open.
     *
     * @param dataSet the data set to read, or empty to list all
     * @param isExplicit whether the user named the warehouse; if so and this host has the data set, the cluster is not
     *     asked
     * @throws StorageException if the workers see different directories, or neither they nor this host can read it
     */
    public static Warehouse forReading(
            MasterClient masters, Warehouse warehouse, Optional<String> dataSet, boolean isExplicit)
            throws StorageException {
        WarehouseAccess access = new WarehouseAccess(masters, warehouse, dataSet);
        return Storages.isLocal(warehouse.location()) ? access.onFileSystem(isExplicit) : access.directIfReadable();
    }

    private Warehouse onFileSystem(boolean isExplicit) throws StorageException {
        String directory =
                warehouse.location() + dataSet.map(name -> "/" + name).orElse("");
        if (isExplicit && DirectoryFingerprint.of(directory).exists()) {
            return directIfReadable();
        }
        boolean existsLocally = DirectoryFingerprint.of(warehouse.location()).exists();
        HostViews<DirectoryFingerprint> views;
        try {
            if (existsLocally) {
                survey = new PathComparison(leader); // This host can read without the workers.
            }
            views = survey.choose(survey.directory(directory), true);
        } catch (NoLeaderException e) {
            if (existsLocally) {
                return warehouse;
            }
            throw e;
        }
        if (views.workers().isEmpty() && !existsLocally) {
            throw StorageException.temporary(
                    "This host has no directory " + warehouse
                            + ", and no worker is available to read data sets there: start a worker, or"
                            + " choose another --warehouse.",
                    null);
        }
        if (views.allAgree()) {
            return directIfReadable();
        }
        if (views.isStable() && !views.workersAgree()) {
            throw StorageException.permanent("The warehouse " + warehouse + " is not shared: "
                    + SharedPathCheck.describe(views, false, directory)
                    + ". Mount one shared file system there on all workers, or drain the workers that lack it.");
        }
        return throughCluster();
    }

    private Warehouse directIfReadable() throws StorageException {
        try {
            if (dataSet.isPresent()) {
                warehouse.versions(dataSet.get()).latest();
            } else {
                warehouse.list();
            }
            return warehouse;
        } catch (StorageException e) {
            if (!hasWorker()) {
                throw e;
            }
            return throughCluster();
        }
    }

    private boolean hasWorker() {
        try {
            return !survey.directory("/").workers().isEmpty();
        } catch (NoLeaderException e) {
            return false;
        }
    }

    private Warehouse throughCluster() {
        return warehouse.withStorage(new ClusterStorage(leader, survey.responsive(), ""));
    }
}
