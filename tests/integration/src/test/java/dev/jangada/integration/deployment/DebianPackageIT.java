package dev.jangada.integration.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the scripts of the Debian package in an empty root directory. It has no real /proc or /sys, and a stand-in for
 * AppArmor's parser, so no test can change the kernel.
 */
class DebianPackageIT {
    private static final Path DEBIAN = Path.of("../../release/debian").toAbsolutePath();
    private static final String INSTALLED = "/usr/share/jangada/debian";
    private static final String PROFILE = "jangada-worker.apparmor";
    private static final String CONFIGURE = "sh " + INSTALLED + "/DEBIAN/postinst configure";
    private static final String PRERM = "sh " + INSTALLED + "/DEBIAN/prerm ";

    @TempDir
    private Path root;

    @BeforeEach
    void createHost() throws Exception {
        Process trial = new ProcessBuilder(
                        Tool.BUBBLEWRAP.require().toString(), "--unshare-user", "--ro-bind", "/", "/", "true")
                .start();
        assumeTrue(trial.waitFor() == 0, "bubblewrap cannot create a user namespace");
        // The namespace has only one id.
        write("etc/passwd", "jangada-master:x:0:0::/:/bin/sh\njangada-worker:x:0:0::/:/bin/sh\n");
        write("etc/group", "jangada-master:x:0:\njangada-worker:x:0:\n");
        for (String program : List.of("apparmor_parser", "jangada")) {
            Files.setPosixFilePermissions(
                    write("usr/sbin/" + program, "#!/bin/sh\necho " + program + " \"$@\"\n"),
                    PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    @Test
    void settingsSecretsAndLauncherAreClosedToOtherUsers() throws Exception {
        run(CONFIGURE);
        String secrets = setting("Environment").stream()
                .filter(variable -> variable.startsWith("JANGADA_SECRET_DIR="))
                .map(variable -> variable.substring(variable.indexOf('=') + 1))
                .findFirst()
                .orElseThrow();
        assertThat(setting("ReadOnlyPaths")).contains(secrets);
        assertThat(run("stat -c %a /etc/jangada/master /etc/jangada/master.conf " + secrets + " " + launcher()))
                .isEqualTo("750\n640\n2750\n750\n");
    }

    @Test
    void upgradeKeepsTheSettings() throws Exception {
        run(CONFIGURE);
        write("etc/jangada/worker.conf", "id = w1\n");
        run(PRERM + "upgrade && " + CONFIGURE);
        assertThat(root.resolve("etc/jangada/worker.conf")).hasContent("id = w1");
    }

    @Test
    void profileAttachesToTheLauncherAndIsShipped() throws Exception {
        assertThat(Files.readString(DEBIAN.resolve(PROFILE))).contains("\nprofile jangada-worker " + launcher() + " ");
        assertThat(Files.readString(DEBIAN.resolve("../assembly/installation.xml")))
                .contains("<include>" + PROFILE + "<", "<include>load-profile.sh<");
    }

    @Test
    void profileIsLoadedOnlyWhereItIsNeededAndUnderstood() throws Exception {
        String load = String.join(" ", setting("ExecStartPre")).replaceFirst("^-\\+", "");
        assertThat(run(load)).as("without AppArmor, and Debian 12").isEmpty();
        Path abi = write("etc/apparmor.d/abi/4.0", "");
        assertThat(run(load)).as("Debian 13").isEmpty();
        write("proc/sys/kernel/apparmor_restrict_unprivileged_userns", "1\n");
        assertThat(run(load)).as("Ubuntu 24.04").contains("apparmor_parser --replace", INSTALLED + "/" + PROFILE);
        Files.delete(abi);
        assertThat(run(load)).as("Ubuntu 22.04 with a newer kernel").isEmpty();
    }

    @Test
    void onlyRemovalUnloadsTheProfile() throws Exception {
        run(CONFIGURE);
        assertThat(run(PRERM + "remove && test ! -e " + launcher())).isEmpty();
        run(CONFIGURE);
        write("sys/kernel/security/apparmor/profiles", "jangada-worker (enforce)\n");
        assertThat(run(PRERM + "upgrade && test -x " + launcher())).isEmpty();
        assertThat(run(PRERM + "remove")).contains("apparmor_parser --remove");
    }

    /** Bubblewrap stands in for systemd, and makes the mounts that the unit names. */
    @Test
    void workerSeesOnlyItsOwnFilesWhateverTheirModes() throws Exception {
        run(CONFIGURE);
        for (String file : List.of(
                "jangada/master/tls.key",
                "jangada/master.conf",
                "jangada/s3.env",
                "systemd/system/jangada-worker.service.d/override.conf",
                "default/jangada-worker",
                "jangada/worker/tls.key",
                "jangada/worker.conf")) {
            write("etc/" + file, "planted");
        }
        List<String> mounts = new ArrayList<>();
        setting("TemporaryFileSystem").forEach(path -> mounts.addAll(List.of("--tmpfs", path.replace(":ro", ""))));
        for (String path : paths("BindReadOnlyPaths")) {
            mounts.addAll(List.of("--ro-bind", root + path, path));
        }
        for (String path : paths("InaccessiblePaths")) {
            boolean isDirectory = Files.isDirectory(Path.of(root + path));
            mounts.addAll(isDirectory ? List.of("--tmpfs", path) : List.of("--ro-bind", "/dev/null", path));
        }
        assertThat(run(mounts, "grep -rls planted /etc || true").lines())
                .containsExactlyInAnyOrder("/etc/jangada/worker/tls.key", "/etc/jangada/worker.conf");
    }

    private static String launcher() throws IOException {
        return setting("ExecStart").getFirst();
    }

    private static List<String> paths(String name) throws IOException {
        return setting(name).stream().map(path -> path.replaceFirst("^-", "")).toList();
    }

    /** Returns the words of a setting of the worker's unit. */
    private static List<String> setting(String name) throws IOException {
        return Files.readAllLines(DEBIAN.resolve("jangada-worker.service")).stream()
                .filter(line -> line.startsWith(name + "="))
                .flatMap(line -> Stream.of(line.substring(name.length() + 1).split(" ")))
                .toList();
    }

    private Path write(String path, String text) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(requireNonNull(file.getParent()));
        return Files.writeString(file, text);
    }

    private String run(String commands) throws IOException, InterruptedException {
        return run(List.of(), commands);
    }

    private String run(List<String> mounts, String commands) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(Tool.BUBBLEWRAP.require().toString()));
        words.addAll(List.of("--unshare-user", "--uid", "0", "--gid", "0", "--bind", root.toString(), "/"));
        for (String programs : List.of("/bin", "/lib", "/lib64", "/usr/bin", "/usr/lib", "/usr/lib64")) {
            words.addAll(List.of("--ro-bind-try", programs, programs));
        }
        words.addAll(List.of("--dev", "/dev", "--ro-bind", DEBIAN.toString(), INSTALLED));
        words.addAll(mounts);
        words.addAll(List.of("--setenv", "PATH", "/usr/sbin:/usr/bin:/bin", "/bin/sh", "-c", commands));
        Process shell = new ProcessBuilder(words).redirectErrorStream(true).start();
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).as("%s:%n%s", commands, output).isZero();
        return output;
    }
}
