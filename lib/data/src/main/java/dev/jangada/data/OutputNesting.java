package dev.jangada.data;

import dev.jangada.storage.Ancestor;
import dev.jangada.storage.CacheFiles;
import dev.jangada.storage.Principal;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.util.List;

/**
 * Prevents a user from writing inside another user's output. Readers treat every file below an output as a part of it,
 * so such a write would change that output.
 *
 * <p>One check before the job prepares its output is enough. After that the job has files at its output path, so no
 * other job can publish an output above it. Thread-safe.
 */
public final class OutputNesting {

    private OutputNesting() {}

    /**
     * Checks the location of a job's output directory. Only a {@link Principal#isRestricted restricted} user is
     * checked.
     *
     * @throws StorageException if the location is, or is inside, an output that the user may not change; if it is among
     *     the files of a data set or a running job; or if the storage fails
     */
    public static void check(String output, Principal user, Storage storage) throws StorageException {
        if (user.isRestricted()) {
            checkAncestors("The output " + output, output, false, user, storage);
        }
    }

    /** Checks the location of a data set that a job writes, like that of an output directory. */
    public static void check(DataSetAddress output, Principal user, Storage storage) throws StorageException {
        if (!user.isRestricted()) {
            return;
        }
        String subject = "The output " + output;
        String directory = output.open(storage).directory();
        checkAncestors(subject, directory, true, user, storage);
        for (String name : VersionLog.DIRECTORIES) {
            Ancestor own = storage.ancestors(directory + "/" + name).get(0);
            checkOwner(inside(subject, own), own, user);
        }
    }

    private static void checkAncestors(
            String subject, String directory, boolean isDataSet, Principal user, Storage storage)
            throws StorageException {
        List<Ancestor> ancestors = storage.ancestors(directory);
        for (int i = 0; i < ancestors.size(); i++) {
            Ancestor at = ancestors.get(i);
            checkOwner(i == 0 && !isDataSet ? subject : inside(subject, at), at, user);
            if (at.isStaging()) {
                throw StorageException.permanent(subject + " is inside " + at.path()
                        + ", a name that is reserved for the files of running jobs; choose another location.");
            }
            if (CacheFiles.isReserved(at.name())) {
                throw StorageException.permanent(subject + " is inside " + at.path()
                        + ", a name that is reserved for caches; choose another location.");
            }
            if (VersionLog.DIRECTORIES.contains(at.name())
                    && i + 1 < ancestors.size()
                    && VersionLog.isAt(ancestors.get(i + 1).path(), storage)) {
                throw StorageException.permanent(subject + " is among the files of the data set at "
                        + ancestors.get(i + 1).path() + "; choose another location.");
            }
        }
    }

    private static String inside(String subject, Ancestor output) {
        return subject + " would be written inside the output " + output.path() + ", which";
    }

    private static void checkOwner(String subject, Ancestor directory, Principal user) throws StorageException {
        if (directory.publisher().isPresent()) {
            user.checkMayChange(subject, directory.publisher().get().principal().name());
        }
    }
}
