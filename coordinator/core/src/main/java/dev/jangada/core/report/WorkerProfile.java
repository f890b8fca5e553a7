package dev.jangada.core.report;

import dev.jangada.api.Resources;

/**
 * The properties that a worker reports when it registers.
 *
 * @param address the {@code host:port} of its shuffle service
 * @param hostId identifies its host and file system; workers with the same value can open each other's files
 * @param directory the absolute path of its map outputs; used only by workers with the same {@code hostId}
 * @param slots the number of attempts that it runs concurrently; at least 1
 * @param version its Jangada version
 * @param isPreemptible whether it may disappear without notice, so that it stores each output at once
 * @param resources the amounts that its attempts share
 */
public record WorkerProfile(
        String address,
        String hostId,
        String directory,
        int slots,
        String version,
        boolean isPreemptible,
        Resources resources) {

    public WorkerProfile {
        if (slots < 1) {
            throw new IllegalArgumentException("a worker must have at least 1 slot, but has " + slots);
        }
    }
}
