package dev.jangada.chaos.process;

import dev.jangada.chaos.system.SystemCommands;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * An ext4 file system on a loop device, which can be filled or broken without affecting the machine.
 * {@link #unavailableReason} tells whether this machine supports it. Used by one thread.
 */
public final class LoopDisk implements AutoCloseable {
    private static final int LARGE_CHUNK = 64 << 10;
    private static final long LEFT_TO_WRITE = 1 << 20;
    private static final int MAX_ROUNDS = 20;
    private static final long UNMOUNT_TIMEOUT_NANOS = 30_000_000_000L;
    private static final long POLL_NANOS = 100_000_000;

    /** Calls EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH, after which not even the journal is written. */
    private static final String CUT = "import fcntl, os, struct, sys; fd = os.open(sys.argv[1], os.O_RDONLY); "
            + "fcntl.ioctl(fd, 0x8004587d, struct.pack('I', 2))";

    private static final String FILLER = "filler";

    private final Path image;
    private final Path mountPoint;
    private boolean isDead;

    private LoopDisk(Path image, Path mountPoint) {
        this.image = image;
        this.mountPoint = mountPoint;
    }

    /** Returns why this machine cannot create loop disks, or empty if no reason is known. */
    public static Optional<String> unavailableReason() {
        return SystemCommands.notRoot()
                .or(() -> SystemCommands.missing("mkfs.ext4", "mount", "umount", "fallocate", "python3"));
    }

    /**
     * Creates an empty file system and mounts it.
     *
     * @param image the backing file, which is sparse; an existing file is replaced
     * @param bytes the size of the file system
     * @param mountPoint the directory at which to mount it; it is created if necessary
     */
    public static LoopDisk mount(Path image, long bytes, Path mountPoint) throws IOException {
        // If a sandbox still has an earlier file system in this file mounted, mount would reuse it, and not the new
        // one.
        Files.deleteIfExists(image);
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(bytes);
        }
        SystemCommands.run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
        Files.createDirectories(mountPoint);
        LoopDisk disk = new LoopDisk(image, mountPoint);
        disk.mount();
        Files.deleteIfExists(mountPoint.resolve("lost+found"));
        return disk;
    }

    /** The long commit interval keeps unsynced changes off the disk for up to five minutes. */
    private void mount() throws IOException {
        SystemCommands.run("mount", "-o", "loop,commit=300", image.toString(), mountPoint.toString());
    }

    /** Fills the disk. It repeats this, because a sync frees blocks that the file system had reserved. */
    public void fill() throws IOException {
        Path filler = mountPoint.resolve(FILLER);
        long most = usableBytes() - LEFT_TO_WRITE;
        if (most > 0) {
            SystemCommands.run("fallocate", "-l", String.valueOf(most), filler.toString());
        }
        try (FileChannel out = FileChannel.open(filler, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (int round = 0; round < MAX_ROUNDS && usableBytes() > 0; round++) {
                writeWhileThereIsRoom(out, LARGE_CHUNK);
                writeWhileThereIsRoom(out, 1);
                out.force(true);
            }
        }
        if (usableBytes() > 0) {
            throw new IOException("the disk at " + mountPoint + " still has " + usableBytes() + " free bytes");
        }
    }

    private static void writeWhileThereIsRoom(FileChannel out, int chunk) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocate(chunk);
        try {
            while (out.isOpen()) {
                out.write(zeros.clear());
            }
        } catch (IOException e) {
            if (!String.valueOf(e.getMessage()).contains("No space left")) {
                throw e;
            }
        }
    }

    private long usableBytes() throws IOException {
        return Files.getFileStore(mountPoint).getUsableSpace();
    }

    /** Frees the space again. The sync ensures that a power cut does not bring the filler back. */
    public void free() throws IOException {
        if (Files.deleteIfExists(mountPoint.resolve(FILLER))) {
            SystemCommands.run("sync", "-f", mountPoint.toString());
        }
    }

    /** Makes the file system read-only, as the kernel does after a disk error. */
    public void makeReadOnly() throws IOException {
        isDead = true;
        SystemCommands.run(
                "mount", "-o", "remount,abort", mountPoint.toString()); // "ro" is refused while files are open.
    }

    /** Simulates a power cut. Data that has not reached the disk is lost. */
    public void cutPower() throws IOException {
        isDead = true;
        SystemCommands.run("python3", "-c", CUT, mountPoint.toString());
    }

    /** Returns whether the disk is read-only or has lost power. */
    public boolean isDead() {
        return isDead;
    }

    /** Mounts the disk again with the data that had reached it. No process may be using it. */
    public void remount() throws IOException {
        unmount();
        // The sandboxes of other nodes keep the dead file system mounted. A copy of the image gets a new one.
        Path copy = image.resolveSibling(image.getFileName() + ".copy");
        SystemCommands.run("cp", "--sparse=always", image.toString(), copy.toString());
        Files.move(copy, image, StandardCopyOption.ATOMIC_MOVE);
        mount();
        isDead = false;
    }

    /** Unmounts the disk. No process may be using it. */
    @Override
    public void close() throws IOException {
        unmount();
    }

    /** Retries, because another worker may still have files open that it was reading. */
    private void unmount() throws IOException {
        long deadline = System.nanoTime() + UNMOUNT_TIMEOUT_NANOS;
        while (true) {
            try {
                SystemCommands.run("umount", mountPoint.toString());
                return;
            } catch (IOException e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
