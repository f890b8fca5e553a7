package dev.jangada.client.shipping;

import dev.jangada.client.NoLeaderException;
import dev.jangada.client.rpc.MasterClient;
import dev.jangada.data.Home;
import dev.jangada.protocol.v1.QueryStorageRequest;
import dev.jangada.protocol.v1.QueryStorageResponse;
import dev.jangada.storage.DirectoryView;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.Storages;
import java.util.Optional;
import java.util.function.Function;

/** Chooses how a client reads named data sets: directly if it shares the storage with the workers, else through the cluster. */
public final class HomeAccess {
    private final Function<QueryStorageRequest, QueryStorageResponse> leader;
    private final PathSurvey survey;
    private final Home home;
    private final Optional<String> dataSet;

    private HomeAccess(MasterClient masters, Home home, Optional<String> dataSet) {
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
    public static Home forReading(MasterClient masters, Home home, Optional<String> dataSet, boolean isOwnChoice)
            throws StorageException {
        HomeAccess access = new HomeAccess(masters, home, dataSet);
        return Storages.isLocal(home.place()) ? access.onFileSystem(isOwnChoice) : access.directIfReadable();
    }

    private Home onFileSystem(boolean isOwnChoice) throws StorageException {
        String directory = home.place() + dataSet.map(name -> "/" + name).orElse("");
        if (isOwnChoice && DirectoryView.of(directory).exists()) {
            return directIfReadable();
        }
        boolean hasHome = DirectoryView.of(home.place()).exists();
        HostViews<DirectoryView> views;
        try {
            views = survey.directory(directory);
        } catch (NoLeaderException e) {
            if (hasHome) {
                return home;
            }
            throw e;
        }
        if (views.workers().isEmpty() && !hasHome) {
            throw StorageException.passing(
                    "This host has no directory " + home + ", and no worker answers that could read data sets there:"
                            + " start a worker, or name another home with --home.",
                    null);
        }
        if (views.allAgree()) {
            return directIfReadable();
        }
        if (views.isStable() && !views.workersAgree()) {
            throw StorageException.permanent("The home " + home + " is not shared: "
                    + SharedPaths.describe(views, false, directory)
                    + ". Mount one shared file system there on all workers, or drain the workers that lack it.");
        }
        return throughCluster();
    }

    private Home directIfReadable() throws StorageException {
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

    private Home throughCluster() {
        return home.through(new ClusterStorage(leader, survey.responsive()));
    }
}
