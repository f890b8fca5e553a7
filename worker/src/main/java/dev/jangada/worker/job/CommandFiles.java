package dev.jangada.worker.job;

import dev.jangada.common.Checksums;
import dev.jangada.protocol.v1.Argument;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Hashes the files that the commands of a streaming job name by absolute paths. Unlike shipped files, such a script can
 * be edited while the job is suspended.
 */
public final class CommandFiles {
    /** The arguments in which a streaming job has its commands. */
    private static final Set<String> COMMANDS = Set.of("streaming.mapper", "streaming.combiner", "streaming.reducer");

    /** An absolute path, which group 1 precedes if the command writes to it. */
    private static final Pattern PATH = Pattern.compile("(?:(>\\s*['\"]?)|(?<![^\\s'\"=<(|;&]))(/[^\\s'\"|;&<>()]+)");

    /** Of a larger file, the beginning, the size and the modification time are hashed. */
    private static final int MAX_BYTES = 16 << 20;

    private CommandFiles() {}

    /** Returns the hash for a job with the given arguments. */
    public static String hash(List<Argument> arguments) {
        MessageDigest hash = Checksums.sha256();
        arguments.stream()
                .filter(argument -> COMMANDS.contains(argument.getKey()))
                .flatMap(argument -> PATH.matcher(argument.getValue()).results())
                .filter(path -> path.group(1) == null)
                .forEach(path -> add(path.group(2), hash));
        return HexFormat.of().formatHex(hash.digest());
    }

    private static void add(String name, MessageDigest hash) {
        try {
            Path file = Path.of(name);
            if (Files.isRegularFile(file)) {
                try (InputStream in = Files.newInputStream(file)) {
                    hash.update(in.readNBytes(MAX_BYTES));
                    if (in.read() >= 0) {
                        hash.update((Files.size(file) + " " + Files.getLastModifiedTime(file))
                                .getBytes(StandardCharsets.UTF_8));
                    }
                }
            }
        } catch (IOException | InvalidPathException e) {
            hash.update((byte) 0); // It counts as changed once it can be read.
        }
    }
}
