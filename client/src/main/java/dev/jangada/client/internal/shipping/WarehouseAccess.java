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

/** Chooses how a client reads named data sets: directly if it shares the storage with the workers, else through the cluster. */
public final class WarehouseAccess {
    private final Function<QueryStorageRequest, QueryStorageResponse> leader;
    private final PathSurvey survey;
    private final Warehouse home;
    private final Optional<String> dataSet;

    private WarehouseAccess(MasterClient masters, Warehouse home, Optional<String> dataSet) {
        this.leader = PathSurvey.leaderOf(masters);
        this.survey = new PathSurvey(leader);
        this.home = home;
        this.dataSet = dataSet;
    }

    /**
     * Returns the home to read from. It may be used while {@code masters} is open.
     *
     * @param dataSet the one that is read; empty to list all
     * @param isOwnChoice whether the user has named the home. If this host has the data set there, the cluster is not asked.
     * @throws StorageException if the workers disagree about the home, or neither they nor this host can read it
     */
    public static Warehouse forReading(
            MasterClient masters, Warehouse home, Optional<String> dataSet, boolean isOwnChoice)
            throws StorageException {
        WarehouseAccess access = new WarehouseAccess(masters, home, dataSet);
        return Storages.isLocal(home.location()) ? access.onFileSystem(isOwnChoice) : access.directIfReadable();
    }

    private Warehouse onFileSystem(boolean isOwnChoice) throws StorageException {
        String directory = home.location() + dataSet.map(name -> "/" + name).orElse("");
        if (isOwnChoice && DirectoryFingerprint.of(directory).exists()) {
            return directIfReadable();
        }
        boolean hasHome = DirectoryFingerprint.of(home.location()).exists();
        HostViews<DirectoryFingerprint> views;
        try {
            views = survey.directory(directory);
        } catch (NoLeaderException e) {
            if (hasHome) {
                return home;
            }
            throw e;
        }
        if (views.workers().isEmpty() && !hasHome) {
            throw StorageException.temporary(
                    "This host has no directory " + home + ", and no worker answers that could read data sets there:"
                            + " start a worker, or name another home with --home.",
                    null);
        }
        if (views.allAgree()) {
            return directIfReadable();
        }
        if (views.isStable() && !views.workersAgree()) {
            throw StorageException.permanent("The home " + home + " is not shared: "
                    + SharedPathCheck.describe(views, false, directory)
                    + ". Mount one shared file system there on all workers, or drain the workers that lack it.");
        }
        return throughCluster();
    }

    private Warehouse directIfReadable() throws StorageException {
        try {
            if (dataSet.isPresent()) {
                home.versions(dataSet.get()).latest();
            } else {
                home.list();
            }
            return home;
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
        return home.withStorage(new ClusterStorage(leader, survey.responsive()));
    }
}
