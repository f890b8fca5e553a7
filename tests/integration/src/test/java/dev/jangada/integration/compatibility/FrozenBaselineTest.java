package dev.jangada.integration.compatibility;

import static dev.jangada.integration.support.ExternalCommand.PROJECT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.common.Checksums;
import dev.jangada.common.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The other tests of this package prove that stored data opens only if their files are those that a release wrote. If
 * the files were recorded again, a format could change without a migration, and every test would pass.
 */
class FrozenBaselineTest {
    private static final String GOLDEN = "raft-master/src/test/resources/golden/";

    /** A release adds its entries. No entry is ever changed or removed. */
    private static final Map<String, String> DIGESTS = Map.of(
            "tests/baseline/1.0.0-rc.1",
            "5d84e39f4d14690ec496b6e219886b25",
            "tests/baseline/stored-57b0a4c6.zip",
            "ac26c6b9a50a48d5d580ebae9a81887d",
            "tests/baseline/stored-8507a5f0.zip",
            "317168c81d360cdf08cab8e607e89580",
            GOLDEN + "log/v1/entry.bin",
            "7c34375914c96df626536b188021e6af",
            GOLDEN + "state/v1/state.bin",
            "c7138bb7a4b4a2479374ab2ef3139a8d",
            GOLDEN + "recorded/v1-steps/log.bin",
            "28912055254f06930bb90e12d8d55449",
            GOLDEN + "recorded/v1-steps/snapshot.bin",
            "38406b1e1316d52d76c203e09213a46f");

    @Test
    void filesOfReleasesAreUnchanged() throws IOException {
        for (Map.Entry<String, String> frozen : DIGESTS.entrySet()) {
            assertThat(digest(PROJECT.resolve(frozen.getKey())))
                    .as(
                            "%s is frozen: restore it, and give the changed format a number and a migration",
                            frozen.getKey())
                    .isEqualTo(frozen.getValue());
        }
    }

    @Test
    void everyReleaseIsFrozen() throws IOException {
        for (Path release : Baseline.releases()) {
            assertThat(DIGESTS).containsEntry("tests/baseline/" + release.getFileName(), digest(release));
        }
    }

    /** Returns the start of the SHA-256 of the names and contents of a file or a directory tree. */
    private static String digest(Path root) throws IOException {
        MessageDigest digest = Checksums.sha256();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile)
                    .sorted(Comparator.comparing(each -> name(root, each)))
                    .toList()) {
                digest.update((name(root, file) + " " + Files.size(file) + "\n").getBytes(UTF_8));
                digest.update(Files.readAllBytes(file));
            }
        }
        return HexFormat.of().formatHex(digest.digest(), 0, 16);
    }

    private static String name(Path root, Path file) {
        return Platform.withSlashes(root.relativize(file).toString());
    }
}
