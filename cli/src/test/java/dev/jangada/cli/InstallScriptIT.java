package dev.jangada.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code release/install.sh} on a release whose launchers only print which archive they came from. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class InstallScriptIT {
    private static final String JANGADA = "\"$HOME/.local/bin/jangada\"";

    @TempDir
    private Path directory;

    @BeforeEach
    void release() throws IOException {
        Files.createDirectories(directory.resolve("my home"));
        stage("1.0.0");
    }

    private void stage(String version) throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve(version)).resolve("install.sh"),
                Files.readString(Path.of("../release/install.sh"))
                        .replace("@VERSION@", version)
                        .replace("@REPOSITORY@", ""));
        assertThat(shell("V=" + version + """
                        ; cd $V; mkdir -p jangada-$V/bin
                        for name in $V $V-linux-x86_64; do
                            printf '#!/bin/sh\\necho %s\\n' $name >jangada-$V/bin/jangada; chmod +x jangada-$V/bin/jangada
                            tar -czf jangada-$name.tar.gz jangada-$V
                        done
                        echo duck >library; tar -czf jangada-sql-$V-linux.tar.gz library
                        sha256sum --binary *.tar.gz >SHA256SUMS
                        """)).isEmpty();
    }

    private String shell(String script) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).directory(directory.toFile());
        builder.environment().put("HOME", directory.resolve("my home").toString());
        builder.environment().put("no_proxy", "127.0.0.1");
        return new String(
                builder.redirectErrorStream(true).start().getInputStream().readAllBytes(), UTF_8);
    }

    @Test
    void installsTheArchiveWithARuntimeFromBesideTheScript() throws IOException {
        assertThat(shell("sh 1.0.0/install.sh && " + JANGADA))
                .contains("Installed Jangada 1.0.0", "export PATH=")
                .endsWith("1.0.0-linux-x86_64\n");
        assertThat(shell("sh 1.0.0/install.sh --without-runtime && " + JANGADA)).endsWith("\n1.0.0\n");
        assertThat(shell("ls -A \"$HOME/.local/lib/jangada\"")).isEqualTo("jangada-1.0.0\n");
    }

    @Test
    void libraryOfSqlIsInstalledOnRequest() throws IOException {
        String library = "cat \"$HOME/.local/lib/jangada/jangada-1.0.0/library\"";
        assertThat(shell("sh 1.0.0/install.sh && " + library)).contains("No such file");
        assertThat(shell("sh 1.0.0/install.sh --with-sql && " + library)).endsWith("duck\n");
        assertThat(shell("sed -i /sql/d 1.0.0/SHA256SUMS; sh 1.0.0/install.sh --with-sql || " + library))
                .contains("remove --with-sql")
                .endsWith("duck\n");
    }

    @Test
    void downloadsWhenPipedIntoAShell() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                Path file = directory.resolve(exchange.getRequestURI().getPath().substring(1));
                exchange.sendResponseHeaders(Files.exists(file) ? 200 : 404, 0);
                if (Files.exists(file)) {
                    Files.copy(file, exchange.getResponseBody());
                }
            }
        });
        server.start();
        try {
            String install = "cat 1.0.0/install.sh | sh -s -- --from http://127.0.0.1:"
                    + server.getAddress().getPort();
            assertThat(shell(install + "/missing || echo failed")).contains("cannot get", "failed");
            assertThat(shell(install + "/1.0.0/ && " + JANGADA)).endsWith("1.0.0-linux-x86_64\n");
            assertThat(shell("cat 1.0.0/install.sh | sh")).contains("pass --from");
        } finally {
            server.stop(0);
        }
    }

    /** Commits the releases 1.0.0, with the tag old, and 1.0.1. In place of Maven, a script copies their files. */
    private void commitTwoReleases() throws IOException {
        stage("1.0.1");
        Files.copy(Path.of("../release/install.sh"), directory.resolve("template.sh"));
        assertThat(shell("""
                        mkdir tools; git init -q -b main repository.git; cd repository.git
                        printf '#!/bin/sh\\nmkdir -p release/target; cp -r files release/target\\n' >../tools/mvn
                        chmod +x ../tools/mvn; git config user.name Nobody; git config user.email nobody@example.invalid
                        cp -r ../1.0.0 files; git add .; git commit -qm old; git tag old
                        rm -r files; cp -r ../1.0.1 files; git add .; git commit -qm new
                        """)).isEmpty();
    }

    @Test
    void gitUrlInstallsTheVersionOfItsRevisionWithTheSameOptions() throws IOException {
        commitTwoReleases();
        String path = "PATH=$PWD/tools:$PATH ";

        assertThat(shell(path + "sh template.sh --from \"git+file://$PWD/repository.git@old\" && " + JANGADA))
                .endsWith("\n1.0.0-linux-x86_64\n");
        assertThat(shell(path + "sh 1.0.0/install.sh --from repository.git --without-runtime && " + JANGADA))
                .endsWith("\n1.0.1\n");
        assertThat(shell("ls -A \"$HOME/.local/lib/jangada\"")).isEqualTo("jangada-1.0.0\njangada-1.0.1\n");
    }

    @Test
    void gitUrlThatCannotBeBuiltInstallsNothing() throws IOException {
        commitTwoReleases();
        String install = "PATH=$PWD/tools:$PATH sh template.sh --from ";

        assertThat(shell(install + "missing.git || echo failed")).contains("cannot clone", "failed");
        assertThat(shell(install + "1.0.0")).contains("template of the script");
        assertThat(shell(install + "git+repository.git@missing")).contains("no branch, tag or commit missing");
        assertThat(shell("echo 'echo no compiler; exit 1' >>tools/mvn; " + install + "repository.git"))
                .contains("no compiler", "the build failed");
        assertThat(shell("ls -A \"$HOME/.local/lib/jangada\"")).isEmpty();
    }

    @Test
    void anotherPlatformGetsTheArchiveWithoutARuntime() throws IOException {
        assertThat(shell("sed -i /linux/d 1.0.0/SHA256SUMS; sh 1.0.0/install.sh --prefix=~/x &&"
                        + " \"$HOME/x/bin/jangada\""))
                .contains("will need a JDK")
                .endsWith("\n1.0.0\n");
    }

    @Test
    void anUpgradeKeepsTheFilesThatRunningProcessesUse() throws IOException {
        stage("1.0.1");
        assertThat(shell("sh 1.0.0/install.sh && sh 1.0.1/install.sh && " + JANGADA))
                .endsWith("1.0.1-linux-x86_64\n");
        assertThat(directory.resolve("my home/.local/lib/jangada/jangada-1.0.0/bin/jangada"))
                .exists();
    }

    @Test
    void aDamagedArchiveChangesNothing() throws IOException {
        stage("1.0.1");
        shell("sh 1.0.0/install.sh; echo >>1.0.1/jangada-1.0.1-linux-x86_64.tar.gz");

        assertThat(shell("sh 1.0.1/install.sh || " + JANGADA))
                .contains("checksum", "nothing was installed")
                .endsWith("1.0.0-linux-x86_64\n");
        assertThat(shell("ls -A \"$HOME/.local/lib/jangada\"")).isEqualTo("jangada-1.0.0\n");
    }

    /** For example, pip puts its own command there. */
    @Test
    void anotherProgramOfThatNameIsKept() throws IOException {
        assertThat(shell("mkdir -p \"$HOME/.local/bin\"; echo mine >" + JANGADA + "; sh 1.0.0/install.sh || cat "
                        + JANGADA))
                .contains("did not create it")
                .endsWith("mine\n");
    }
}
