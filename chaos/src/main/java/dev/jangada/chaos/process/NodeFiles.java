package dev.jangada.chaos.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Finds and damages the files of a node, which may delete them at any time. */
final class NodeFiles {
    private NodeFiles() {}

    /** Returns the files under a directory whose name contains {@code mark}. It may miss files during a deletion. */
    static List<Path> find(Path directory, String mark) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.getFileName().toString().contains(mark) && Files.isRegularFile(file))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException | UncheckedIOException e) {
            return List.of(); // A job has ended, or a master is rolling over to a new log segment.
        }
    }

    /** Flips one bit in the first {@code within} bytes. Returns false if the file is empty or has been deleted. */
    static boolean flipBit(Path path, long within, Random random) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long at = Math.floorMod(random.nextLong(), Math.max(1, Math.min(within, file.size())));
            ByteBuffer one = ByteBuffer.allocate(1);
            return file.read(one, at) == 1
                    && file.write(
                                    one.put(0, (byte) (one.get(0) ^ (1 << random.nextInt(8))))
                                            .flip(),
                                    at)
                            == 1;
        } catch (NoSuchFileException e) {
            return false;
        }
    }
}
