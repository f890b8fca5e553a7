package dev.jangada.chaos.process;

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
 * A disk that can be broken and nothing else with it: an ext4 file system in a file. Used by one thread; {@link #unavailableReason}
 * says whether this machine can have any.
 */
public final class LoopDisk implements AutoCloseable {
    private static final int LARGE_CHUNK = 64 << 10;
    private static final long LEFT_TO_WRITE = 1 << 20;
    private static final int MAX_ROUNDS = 20;
    private static final long UNMOUNT_TIMEOUT_NANOS = 30_000_000_000L;
    private static final long POLL_NANOS = 100_000_000;

    /** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH: nothing more is written, not even the journal. */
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

    /** Why there can be none on this machine; empty if nothing is known to stand in the way. */
    public static Optional<String> unavailableReason() {
        return SystemCommands.notRoot()
                .or(() -> SystemCommands.missing("mkfs.ext4", "mount", "umount", "fallocate", "python3"));
    }

    /**
     * Makes an empty file system and mounts it.
     *
     * @param image the file that it is kept in
     * @param bytes its size; the file takes as much as is written to it
     * @param mountPoint the directory to mount it at, which is made
     */
    public static LoopDisk mount(Path image, long bytes, Path mountPoint) throws IOException {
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

    /** What is not synced stays off the disk until it is, or for five minutes. */
    private void mount() throws IOException {
        SystemCommands.run("mount", "-o", "loop,commit=300", image.toString(), mountPoint.toString());
    }

    /** Leaves no room. What the file system sets aside while it writes is only there once that is synced. */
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
            throw new IOException("the disk at " + mountPoint + " has still room for " + usableBytes() + " bytes");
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

    /** Makes room again, for good: without the sync the power could go, and the disk would be full again after. */
    public void free() throws IOException {
        if (Files.deleteIfExists(mountPoint.resolve(FILLER))) {
            SystemCommands.run("sync", "-f", mountPoint.toString());
        }
    }

    /** Lets nobody write any more, as the kernel does when it finds an error on a disk. */
    public void makeReadOnly() throws IOException {
        isDead = true;
        SystemCommands.run(
                "mount", "-o", "remount,abort", mountPoint.toString()); // "ro" is refused while files are open
    }

    /** The power goes: what is not on the disk never gets there. */
    public void cutPower() throws IOException {
        isDead = true;
        SystemCommands.run("python3", "-c", CUT, mountPoint.toString());
    }

    /** Whether it is read-only or without power. */
    public boolean isDead() {
        return isDead;
    }

    /** It works again, with what is on it. No process may use it any more. */
    public void remount() throws IOException {
        unmount();
        // The sandboxes of other nodes keep the dead file system mounted. A copy of the image gets a new one.
        Path copy = image.resolveSibling(image.getFileName() + ".copy");
        SystemCommands.run("cp", "--sparse=always", image.toString(), copy.toString());
        Files.move(copy, image, StandardCopyOption.ATOMIC_MOVE);
        mount();
        isDead = false;
    }

    /** Unmounts it; no process may use it any more. */
    @Override
    public void close() throws IOException {
        unmount();
    }

    /** Patiently: another worker may be just about to let go of files in which it read. */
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
