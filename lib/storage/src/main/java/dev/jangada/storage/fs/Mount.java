package dev.jangada.storage.fs;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * One entry of Linux's mount table.
 *
 * @param id the number of the mount
 * @param parent the number of the mount on which it is mounted
 * @param device the major and minor number, which mounts share if they share a cache and its locks
 * @param point where it is mounted
 * @param type the type, as in {@code nfs4} or {@code fuse.s3fs}
 * @param source what is mounted, as in {@code server:/export}
 * @param options the options of the file system
 */
record Mount(String id, String parent, String device, Path point, String type, String source, Set<String> options) {

    /** FUSE drivers that present a bucket as a directory. A driver gives its name as the subtype or as the source. */
    private static final Set<String> BUCKET_DRIVERS = Set.of(
            "blobfuse",
            "blobfuse2",
            "cosfs",
            "gcsfuse",
            "geesefs",
            "goofys",
            "mountpoint-s3",
            "ossfs",
            "rclone",
            "s3fs");

    /** File systems that only one host can mount, or whose servers always manage the locks. */
    private static final Set<String> WITH_GLOBAL_LOCKS = Set.of(
            "apfs", "btrfs", "ceph", "ext2", "ext3", "ext4", "f2fs", "gpfs", "hfs", "ntfs", "overlay", "refs", "tmpfs",
            "xfs", "zfs");

    boolean isNfs() {
        return type.equals("nfs") || type.equals("nfs4");
    }

    /** Returns why nothing can be published here and what to do, as the end of a sentence. Empty if it is safe. */
    Optional<String> hazard() {
        if (isNfs()) {
            for (String option : Set.of("soft", "softerr")) {
                if (options.contains(option)) {
                    return Optional.of(point + " is mounted with the NFS option " + option
                            + ", so a write or a rename that has timed out can still take effect later;"
                            + " mount it with hard");
                }
            }
            return options.contains("nocto")
                    ? Optional.of(point + " is mounted with the NFS option nocto, so this host can miss what"
                            + " another has written; mount it without nocto")
                    : Optional.empty();
        }
        String driver = type.equals("fuse") ? source : type.startsWith("fuse.") ? type.substring(5) : "";
        return BUCKET_DRIVERS.contains(driver)
                ? Optional.of(point + " is a mount of " + driver
                        + ", which does not rename a directory atomically; write to the bucket with an s3:// path")
                : Optional.empty();
    }

    /** Returns whether a lock that is taken here excludes the processes of all hosts. Java takes POSIX locks. */
    boolean hasGlobalLocks() {
        if (isNfs()) {
            return Collections.disjoint(options, Set.of("nolock", "local_lock=all", "local_lock=posix"));
        }
        return switch (type) {
            case "lustre" -> options.contains("flock");
            case "cifs", "smb3" -> !options.contains("nobrl");
            default -> hasGlobalLocks(type) || (source.startsWith("/dev/") && !source.equals("/dev/fuse"));
        };
    }

    /** Returns whether every file system of a type has global locks. */
    static boolean hasGlobalLocks(String type) {
        return WITH_GLOBAL_LOCKS.contains(type.toLowerCase(Locale.ROOT));
    }
}
