package dev.jangada.worker.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretDirectoryTest {
    @TempDir
    private Path root;

    private Path file(String name) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return root.resolve(name);
    }

    private Map<String, String> read(String user, String name) throws SecretDirectory.UnavailableException {
        return SecretDirectory.at(root).read(user, List.of(name), "worker w1");
    }

    @Test
    void linksOfKubernetesAreFollowedAndOneLineBreakIsRemoved() throws Exception {
        Files.writeString(file("..2027_01_08/ana/token"), " value\n\n");
        Files.createSymbolicLink(root.resolve("..data"), Path.of("..2027_01_08"));
        Files.createSymbolicLink(root.resolve("ana"), Path.of("..data/ana"));

        assertThat(read("ana", "token")).isEqualTo(Map.of("token", " value\n"));
    }

    @Test
    void neitherNameLeavesItsFolder() throws IOException {
        Files.writeString(file("bob/token"), "value");
        Files.createDirectory(root.resolve("ana"));

        assertThatThrownBy(() -> read("ana", "../bob/token")).hasMessageContaining("not a valid name");
        for (String user : List.of("", ".", "..", "..data", "ana/../bob", root + "/bob")) {
            assertThatThrownBy(() -> read(user, "token")).hasMessageContaining("cannot have secrets");
        }
    }

    @Test
    void messageNamesTheFileToCreate() {
        assertThatThrownBy(() -> read("ana", "token"))
                .hasMessage("the secret token of ana is missing on worker w1: put its value into the file "
                        + root.resolve("ana/token"));
        assertThatThrownBy(() -> SecretDirectory.NONE.read("ana", List.of("token"), "worker w1"))
                .hasMessageContainingAll("--secret-dir DIR", "DIR/ana/token");
    }

    @Test
    void valueMustBeAShortText() throws IOException {
        Files.write(file("ana/binary"), new byte[] {(byte) 0xff});
        Files.writeString(file("ana/nul"), "a\0b");
        Files.writeString(file("ana/long"), "x".repeat(32 * 1024 + 1));
        Files.createDirectory(file("ana/folder"));

        assertThatThrownBy(() -> read("ana", "binary")).hasMessageContaining("Base64");
        assertThatThrownBy(() -> read("ana", "nul")).hasMessageContaining("Base64");
        assertThatThrownBy(() -> read("ana", "long")).hasMessageContaining("32 KiB");
        assertThatThrownBy(() -> read("ana", "folder")).hasMessageContaining("regular file");
    }

    @Test
    void localClusterUsesTheHomeDirectoryUnlessTheVariableIsSet() {
        assertThat(SecretDirectory.ofUser(Map.of("HOME", root.toString())).path())
                .contains(root.resolve(".jangada/secrets"));
        assertThat(SecretDirectory.ofUser(Map.of("JANGADA_SECRET_DIR", root.toString()))
                        .path())
                .contains(root);
    }
}
